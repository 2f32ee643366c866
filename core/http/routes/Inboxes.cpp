// SPDX-License-Identifier: GPL-3.0-or-later
//
// What is new for a recipient (API.md, Inbox). The state decides what that is, so that a page that was read
// by a consumer that died is read again.
#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/JsonWriter.h"
#include "core/http/FeedPosition.h"
#include "core/http/MessageJson.h"
#include "core/http/MessagesQuery.h"
#include "core/http/PageReader.h"
#include "core/http/Query.h"
#include "core/http/routes/Fresh.h"
#include "core/http/routes/Handlers.h"
#include "core/http/routes/Recipient.h"
#include "core/messaging/InboxWalk.h"

namespace dsmsg::http {

namespace {

struct Asked
{
    std::string recipient;
    MessagesQuery query; ///< its limit, wait and wish
};

std::optional<Refusal> readAsked(const Request& request, const HttpLimits& limits, Asked& asked)
{
    asked.recipient = request.segment;
    if (auto refusal = recipientRefusal(asked.recipient, limits))
        return refusal;
    if (auto refusal = readMessagesQuery(request.query, limits, asked.query))
        return refusal;
    const auto query = Query::parse(request.query, limits.queryPairsMax);
    // A consumer that was told where its cursor is must not read from before it.
    if (!query || !query->find("consistency"))
        asked.query.wish.level = raft::ReadLevel::Linearizable;
    asked.query.wish.timeout = limits.readTimeMax;
    return std::nullopt;
}

void serve(const Caller& caller, const Asked& asked);

/// A look that is being written. Stays where it is: the writer refers to the body.
struct Look
{
    Look(const Caller& who, Asked wish, messaging::AppliedState applied, Seq cursor)
        : caller(who)
        , asked(std::move(wish))
        , state(std::move(applied))
        , from(cursor)
        , walk(caller.reader(), asked.recipient, cursor)
    {
        json.beginObject()
            .field("recipient", asked.recipient)
            .field("cursor", from)
            .key("messages")
            .beginArray();
    }

    const Caller caller;
    Asked asked;
    const messaging::AppliedState state;
    const Seq from;
    messaging::InboxWalk walk;
    std::uint32_t written = 0;
    Response response;
    JsonWriter json{response.body};
};

/// False: the page is complete.
Result<bool> writeStep(Look& look)
{
    const std::string& body = look.response.body;
    const std::size_t pageEnd = look.caller.services.answers.pageBytesMax(body.size());
    const std::size_t stepEnd = body.size() + LongAnswers::bytesPerStep;
    while (look.written < look.asked.query.page.limit && body.size() < pageEnd) {
        if (body.size() >= stepEnd)
            return true;
        const std::uint32_t left = look.asked.query.page.limit - look.written;
        const auto message = look.walk.next(std::min(left, LongAnswers::messagesPerStep));
        if (!message)
            return message.error();
        if (!*message)
            return false;
        writeMessage(look.json, **message);
        ++look.written;
    }
    return false;
}

void finish(Look& look)
{
    const Seq through = look.walk.through();
    const Seq last = std::max(look.state.lastSeq, through);
    // Who has read to the end has counted what waits.
    const bool atEnd = through >= look.state.lastSeq;
    const auto waiting = atEnd ? Result<std::uint64_t>(look.written)
                               : look.caller.services.lags.waiting({look.asked.recipient, look.from});
    look.json.endArray()
        .field("next", through)
        .field("last_seq", last)
        .field("lag", waiting ? *waiting : last - look.from)
        .field("first_seq", look.state.kept.first)
        .field("cluster_id", clusterIdText(look.caller.gateway().membership().cluster))
        .endObject();
    const Milliseconds wait = std::exchange(look.asked.query.wait, Milliseconds::zero());
    const bool empty = look.written == 0 && atEnd;
    if (!empty || wait <= Milliseconds::zero())
        return look.caller.answer(std::move(look.response));
    std::vector<FeedWish> wishes;
    for (const std::string& name : {look.asked.recipient, std::string(messaging::everybody)}) {
        FeedWish& wish = wishes.emplace_back();
        wish.after = through.value;
        wish.recipient = name;
    }
    // Another consumer may have moved the cursor meanwhile: as fresh as the first time.
    const bool waits = look.caller.services.polls.wait(
        look.caller.to.connection, std::move(wishes), wait,
        [caller = look.caller, asked = look.asked](auto) { serve(caller, asked); });
    if (!waits)
        look.caller.refuse({503, "too many requests wait on this node; retry later, or elsewhere"});
}

void show(const Caller& caller, const Asked& asked)
{
    auto state = caller.reader().applied();
    const auto cursor = caller.reader().cursor(asked.recipient);
    if (!state || !cursor)
        return caller.refuse(readRefusal(state ? cursor.error() : state.error()));
    const auto look = std::make_shared<Look>(caller, asked, std::move(*state), cursor->value_or(Seq()));
    caller.services.answers.write(caller.to.connection, [look] {
        const auto more = writeStep(*look);
        if (more && *more)
            return true;
        if (more)
            finish(*look);
        else
            look->caller.refuse(readRefusal(more.error()));
        return false;
    });
}

void serve(const Caller& caller, const Asked& asked)
{
    // It may have been removed while the request waited for a message.
    if (const std::string why = node::readRefusal(caller.gateway().membership().kind); !why.empty())
        return caller.refuse({503, why});
    whenFresh(caller, asked.query.wish, [caller, asked] { show(caller, asked); });
}

} // namespace

/// Own messages and those to all after the cursor, on any node.
void readInbox(const Request& request, const Caller& caller)
{
    Asked asked;
    if (const auto refusal = readAsked(request, caller.limits(), asked))
        return caller.refuse(*refusal);
    serve(caller, asked);
}

} // namespace dsmsg::http
