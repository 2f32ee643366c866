// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/ws/ClientFrame.h"

#include <algorithm>
#include <limits>

#include "core/api/AckLevels.h"
#include "core/api/Consistency.h"
#include "core/api/FeedPosition.h"
#include "core/api/json/ArgumentReader.h"
#include "core/base/Utf8Prefix.h"

namespace dsmsg::api {

namespace {

constexpr const char* knownTypes = "the frame types are pub, sub, unsub and credit";

BadFrame bad(const FrameFields& fields, std::string reason, Code code = Code::Invalid)
{
    return {std::move(reason), false, fields.ref, fields.sub, code};
}

/// The members that a frame of this type may have; none: there is no such type.
Names membersOfFrame(std::string_view type)
{
    static constexpr std::string_view pub[]{"type", "ref", "messages", "message", "ack"};
    static constexpr std::string_view sub[]{"type",   "sub",       "credit", "after",      "order",
                                            "sender", "recipient", "filter", "cluster_id", "consistency"};
    static constexpr std::string_view credit[]{"type", "sub", "n"};
    static constexpr std::string_view unsub[]{"type", "sub"};
    return type == "pub"      ? Names(pub)
           : type == "sub"    ? Names(sub)
           : type == "credit" ? Names(credit)
           : type == "unsub"  ? Names(unsub)
                              : Names();
}

ClientFrame pub(FrameFields& fields, const HttpLimits& limits)
{
    if (!fields.ref)
        return bad(fields, "pub needs ref, a whole number that the answer repeats");
    if (!fields.messages || fields.messages->empty())
        return bad(fields, "pub needs messages, an array of at least one, or message");
    if (std::ranges::count(fields.names, "message") + std::ranges::count(fields.names, "messages") > 1)
        return bad(fields, "pub takes message or messages, not both");
    if (fields.messages->size() > limits.batchMessagesMax)
        return bad(fields, "a frame holds at most " + std::to_string(limits.batchMessagesMax) + " messages",
                   Code::TooLarge);
    if (*fields.ref > std::numeric_limits<std::uint64_t>::max() - fields.messages->size())
        return bad(fields, "ref is too large");
    PubFrame frame{*fields.ref, replica::AckLevel::Default, std::move(*fields.messages)};
    if (fields.ack) {
        if (const auto refusal = readAckLevel(*fields.ack, frame.ack))
            return bad(fields, refusal->reason);
    }
    return frame;
}

ClientFrame sub(FrameFields& fields)
{
    SubFrame frame;
    frame.sub = *fields.sub;
    frame.credit = fields.credit.value_or(0);
    const std::string order = fields.order.value_or("seq");
    if (order == "delivery")
        frame.wish.order = front::FeedOrder::Delivery;
    else if (order != "seq")
        return bad(fields, "order must be seq or delivery");
    if (fields.after) {
        if (const auto refusal = readFeedPosition(*fields.after, "after", frame.wish))
            return bad(fields, refusal->reason);
    }
    if (const auto refusal = readClusterId(fields.clusterId, frame.wish.cluster))
        return bad(fields, refusal->reason);
    frame.wish.hearsOfEnd = fields.clusterId.has_value();
    if (fields.filter) {
        const auto filter = messaging::TopicFilter::parse(*fields.filter);
        if (!filter)
            return bad(fields, filter.error().text);
        frame.wish.filters = {*filter};
    }
    if (const auto refusal = readConsistency(fields.consistency, frame.barrier))
        return bad(fields, refusal->reason);
    frame.wish.isLocal = !frame.barrier.level;
    frame.wish.sender = std::move(fields.sender);
    frame.wish.recipient = std::move(fields.recipient);
    return frame;
}

} // namespace

ClientFrame interpret(FrameFields fields, const HttpLimits& limits)
{
    if (!fields.problem.empty())
        return bad(fields, fields.problem);
    const std::string type = fields.type.value_or("");
    const Names known = membersOfFrame(type);
    if (known.empty())
        return bad(fields, type.empty()
                               ? "a frame needs type; " + std::string(knownTypes)
                               : "unknown type '" + std::string(utf8Prefix(type, 32)) + "'; " + knownTypes);
    for (const std::string& name : fields.names) {
        if (std::ranges::find(known, name) == known.end())
            return bad(fields, unknownName("member", name, known).reason);
    }
    if (type == "pub")
        return pub(fields, limits);
    if (!fields.sub)
        return bad(fields, type + " needs sub, a whole number that the client chooses");
    if (type == "sub")
        return sub(fields);
    if (type == "unsub")
        return UnsubFrame{*fields.sub};
    if (!fields.n)
        return bad(fields, "credit needs n, the number of further messages to send");
    return CreditFrame{*fields.sub, *fields.n};
}

} // namespace dsmsg::api
