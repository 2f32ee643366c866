// SPDX-License-Identifier: GPL-3.0-or-later
//
// The inboxes that have a cursor, with what waits in each (API.md, Inboxes). There may be a thousand on a
// page, so that it is written in steps, one inbox each.
#include <algorithm>
#include <memory>

#include "core/api/MessagesQuery.h"
#include "core/api/PageReader.h"
#include "core/api/routes/Handlers.h"
#include "core/base/JsonWriter.h"
#include "core/messaging/InboxWalk.h"

namespace dsmsg::api {

namespace {

/// About how many messages are read to count those of a page; this takes a tenth of a second.
constexpr std::size_t countedMax = 50'000;

/// Stays where it is: the writer refers to the body.
struct InboxList
{
    InboxList(const Caller& who, messaging::InboxSummary summary, Seq last, UnixTime clusterTime)
        : caller(who)
        , inboxes(std::move(summary))
        , now(clusterTime)
        , countedEach(static_cast<std::uint32_t>(std::min<std::size_t>(
              countedMax / std::max<std::size_t>(inboxes.behind.size(), 1), front::InboxLags::countedAtOnce)))
    {
        json.beginObject()
            .field("count", inboxes.count)
            .field("count_max", std::uint64_t{messaging::cursorsMax})
            .field("last_seq", last)
            .key("inboxes")
            .beginArray();
    }

    const Caller caller;
    const messaging::InboxSummary inboxes;
    const UnixTime now;
    const std::uint32_t countedEach; ///< messages of an inbox
    std::size_t written = 0;
    Response response;
    JsonWriter json{response.body};
};

/// The age of the first waiting message; none when no message waits.
Result<std::optional<Duration>> oldestAge(const InboxList& list, const messaging::InboxCursor& inbox)
{
    messaging::InboxWalk walk(list.caller.reader(), inbox.recipient, inbox.seq);
    const auto first = walk.next(1);
    if (!first)
        return first.error();
    if (!*first)
        return std::optional<Duration>();
    return std::optional(std::max(list.now - (*first)->message.receiveTs, Duration::zero()));
}

Result<void> writeInbox(InboxList& list, const messaging::InboxCursor& inbox)
{
    const auto waiting = list.caller.client.lags().waiting(inbox, list.countedEach);
    if (!waiting)
        return waiting.error();
    const auto age = *waiting > 0 ? oldestAge(list, inbox) : std::optional<Duration>();
    if (!age)
        return age.error();
    list.json.beginObject()
        .field("recipient", inbox.recipient)
        .field("cursor", inbox.seq)
        .field("lag", *waiting)
        .field("oldest_age", *age)
        .endObject();
    return {};
}

/// False: the request is answered.
bool writeStep(InboxList& list)
{
    if (list.written < list.inboxes.behind.size()) {
        const auto wrote = writeInbox(list, list.inboxes.behind[list.written++]);
        if (!wrote)
            list.caller.refuse(readRefusal(wrote.error()));
        return wrote.ok();
    }
    list.json.endArray().endObject();
    list.caller.answer(std::move(list.response));
    return false;
}

void writeList(const Caller& caller, std::size_t limit, UnixTime clusterTime)
{
    auto inboxes = caller.reader().inboxes(limit);
    const auto state = caller.reader().applied();
    if (!state || !inboxes)
        return caller.refuse(readRefusal(state ? inboxes.error() : state.error()));
    const auto list = std::make_shared<InboxList>(caller, std::move(*inboxes), state->lastSeq, clusterTime);
    caller.services.answers.write(caller.to.connection, [list] { return writeStep(*list); });
}

} // namespace

/// The furthest behind first.
void listInboxes(const Request& request, const Caller& caller)
{
    MessagesQuery query;
    if (const auto refusal = readMessagesQuery(request.query, caller.limits(), query))
        return caller.refuse(*refusal);
    caller.client.ask(replica::GetTime{},
                      caller.then([caller, limit = query.page.limit](const replica::TimeStatus& time) {
                          writeList(caller, limit, time.clusterTime);
                      }));
}

} // namespace dsmsg::api
