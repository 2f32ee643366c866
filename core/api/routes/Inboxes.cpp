// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the new messages of a recipient (API.md, Inbox). The replicated cursor decides which are new, so that
// a page that was read by a consumer that died is read again.
#include <algorithm>
#include <memory>
#include <utility>

#include "core/api/FeedPosition.h"
#include "core/api/MessagesQuery.h"
#include "core/api/PageReader.h"
#include "core/api/json/MessageJson.h"
#include "core/api/routes/Handlers.h"
#include "core/base/JsonWriter.h"
#include "core/front/Drafts.h"
#include "core/state/InboxWalk.h"

namespace dsmsg::api {

namespace {

struct InboxRequest
{
    std::string recipient;
    std::optional<messaging::TopicFilter> filter; ///< of the inbox
    MessagesQuery query;                          ///< its limit and wait
};

std::optional<Refusal> readInboxRequest(const Request& request, const HttpLimits& limits, InboxRequest& asked)
{
    asked.recipient = request.segment;
    if (const auto failure = front::checkRecipient(limits, asked.recipient))
        return refusalOf(*failure);
    return readMessagesQuery(request.query, limits, asked.query);
}

void showAgain(const Caller& caller, const InboxRequest& asked);

/// A page of an inbox that is being written. It must not move: the writer refers to the body.
struct Look
{
    Look(const Caller& who, InboxRequest request, messaging::AppliedState applied, Seq cursor)
        : caller(who)
        , asked(std::move(request))
        , state(std::move(applied))
        , from(cursor)
        , walk(caller.reader(), asked.recipient, std::max(cursor, asked.query.page.after.value_or(Seq())))
    {
        json.beginObject().field("recipient", asked.recipient);
        if (asked.filter)
            json.field("filter", asked.filter->text());
        json.field("cursor", from).key("messages").beginArray();
    }

    const Caller caller;
    InboxRequest asked;
    const messaging::AppliedState state;
    const Seq from;
    messaging::InboxWalk walk;
    std::uint32_t written = 0;
    Response response;
    JsonWriter json{response.body};
};

/// Writes the next messages of the page. False: the page is complete.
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
    // A page that reaches the end has counted all waiting messages.
    const bool atEnd = through >= look.state.lastSeq;
    const bool hasAll = atEnd && look.asked.query.page.after.value_or(Seq()) <= look.from;
    const auto waiting = hasAll ? Result<std::uint64_t>(look.written)
                                : look.caller.client.lags().waiting({look.asked.recipient, look.from});
    look.json.endArray()
        .field("next", through)
        .field("last_seq", last)
        .field("lag", waiting ? *waiting : last - look.from)
        .field("first_seq", look.state.kept.first)
        .field("cluster_id", node::clusterIdText(look.caller.client.cluster()))
        .endObject();
    const Milliseconds wait = std::exchange(look.asked.query.wait, Milliseconds::zero());
    const bool empty = look.written == 0 && atEnd;
    if (!empty || wait <= Milliseconds::zero())
        return look.caller.answer(std::move(look.response));
    std::vector<front::FeedWish> wishes;
    for (const std::string& name : {look.asked.recipient, std::string(messaging::everybody)}) {
        front::FeedWish& wish = wishes.emplace_back();
        wish.after = through.value;
        wish.recipient = name;
        wish.isLocal = look.caller.readsLocally();
    }
    if (look.asked.filter) {
        wishes.front().recipient.reset();
        wishes.front().filters = {*look.asked.filter};
    }
    look.caller.client.awaitMessage(std::move(wishes), wait,
                                    look.caller.then([caller = look.caller, asked = look.asked](const auto&) {
                                        showAgain(caller, asked);
                                    }));
}

void show(const Caller& caller, InboxRequest asked)
{
    if (const auto failure = caller.client.admitRead(std::nullopt))
        return caller.refuse(refusalOf(*failure));
    const auto filter = caller.reader().inboxFilter(asked.recipient);
    if (!filter)
        return caller.refuse(readRefusal(filter.error()));
    asked.filter = *filter;
    if (const auto failure = asked.filter ? caller.client.admitFilter(*asked.filter, true) : std::nullopt)
        return caller.refuse(refusalOf(*failure));
    auto state = caller.reader().applied();
    const auto cursor = caller.reader().cursor(asked.recipient);
    if (!state || !cursor)
        return caller.refuse(readRefusal(state ? cursor.error() : state.error()));
    const auto look = std::make_shared<Look>(caller, std::move(asked), *state, cursor->value_or(Seq()));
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

/// After a wait. Another consumer may have moved the cursor meanwhile, so the node catches up once more.
void showAgain(const Caller& caller, const InboxRequest& asked)
{
    caller.client.catchUpToRead(caller.barrier,
                                caller.then([caller, asked](front::Done) { show(caller, asked); }));
}

} // namespace

/// Reads the recipient's messages and the broadcasts after the cursor, on any node.
void readInbox(const Request& request, const Caller& caller)
{
    InboxRequest asked;
    if (const auto refusal = readInboxRequest(request, caller.limits(), asked))
        return caller.refuse(*refusal);
    show(caller, std::move(asked));
}

} // namespace dsmsg::api
