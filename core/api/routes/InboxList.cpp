// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lists the inboxes that have a cursor, with the lag of each (API.md, Inboxes). A request waits for a round
// of the census, and runs its steps. A page may have a thousand inboxes, so it is written in steps too, one
// inbox each.
#include <algorithm>
#include <chrono>
#include <memory>

#include "core/api/MessagesQuery.h"
#include "core/api/PageReader.h"
#include "core/api/routes/Handlers.h"
#include "core/base/Json.h"
#include "core/base/JsonWriter.h"
#include "core/state/InboxWalk.h"

namespace dsmsg::api {

namespace {

/// Long answers are written one after the other. After this many steps of the census the others go first.
constexpr int censusStepsAtOnce = 32;

/// Must not move: the writer refers to the body.
struct InboxList
{
    InboxList(const Caller& who, front::InboxListing listed, UnixTime clusterTime)
        : caller(who)
        , listing(std::move(listed))
        , now(clusterTime)
    {
        json.beginObject()
            .field("count", listing.count)
            .field("count_max", std::uint64_t{messaging::cursorsMax})
            .field("last_seq", listing.lastSeq)
            .key("inboxes")
            .beginArray();
    }

    const Caller caller;
    const front::InboxListing listing;
    const UnixTime now;
    std::size_t written = 0;
    Response response;
    JsonWriter json{response.body};
};

/// The age of the first waiting message; none when no message waits, or the client may not read it.
Result<std::optional<Duration>> oldestAge(const InboxList& list, const front::InboxLag& inbox)
{
    if (const auto& token = list.caller.client.principal().token(); token && !token->mayRead(inbox.recipient))
        return std::optional<Duration>();
    messaging::InboxWalk walk(list.caller.reader(), inbox.recipient, inbox.cursor);
    const auto first = walk.next(1);
    if (!first)
        return first.error();
    if (!*first)
        return std::optional<Duration>();
    return std::optional(std::max(list.now - (*first)->message.receiveTs, Duration::zero()));
}

Result<void> writeInbox(InboxList& list, const front::InboxLag& inbox)
{
    const auto age = inbox.waiting > 0 ? oldestAge(list, inbox) : std::optional<Duration>();
    if (!age)
        return age.error();
    list.json.beginObject()
        .field("recipient", inbox.recipient)
        .field("cursor", inbox.cursor)
        .field("lag", inbox.waiting)
        .field("oldest_age", *age)
        .endObject();
    return {};
}

/// Writes the next inbox, or the end of the list. False: the request is answered.
bool writeStep(InboxList& list)
{
    if (list.written < list.listing.inboxes.size()) {
        const auto wrote = writeInbox(list, list.listing.inboxes[list.written++]);
        if (!wrote)
            list.caller.refuse(readRefusal(wrote.error()));
        return wrote.ok();
    }
    const messaging::TokenPtr& token = list.caller.client.principal().token();
    list.json.endArray()
        .field("matching", list.listing.matching)
        .field("more", list.listing.more)
        .field("counted", list.listing.counted)
        .field("own_only", token && !token->mayList({}))
        .endObject();
    list.caller.answer(std::move(list.response));
    return false;
}

void listAfterRound(const Caller& caller, const front::InboxSelection& selection, std::uint64_t round);

/// A LongAnswers::Step that counts until the round has ended, and then writes the list.
struct InboxListSteps
{
    Caller caller;
    front::InboxSelection selection;
    std::uint64_t round = 0;
    UnixTime clusterTime;
    int counted = 0;
    std::shared_ptr<InboxList> list{};

    bool operator()()
    {
        if (list)
            return writeStep(*list);
        front::InboxCensus& census = caller.client.lags().census();
        if (census.hasEnded(round)) {
            list = std::make_shared<InboxList>(caller, census.list(selection), clusterTime);
            return true;
        }
        if (counted++ == censusStepsAtOnce) {
            listAfterRound(caller, selection, round);
            return false;
        }
        const auto stepped = census.step(std::chrono::steady_clock::now());
        if (!stepped)
            caller.refuse(readRefusal(stepped.error()));
        return stepped.ok();
    }
};

void listAfterRound(const Caller& caller, const front::InboxSelection& selection, std::uint64_t round)
{
    caller.client.ask(
        replica::GetTime{}, caller.then([caller, selection, round](const replica::TimeStatus& time) {
            caller.services.answers.write(caller.to.connection,
                                          InboxListSteps{caller, selection, round, time.clusterTime});
        }));
}

std::optional<Refusal> readInboxSelection(const Request& request, const HttpLimits& limits,
                                          front::InboxSelection& selection)
{
    MessagesQuery asked;
    if (auto refusal = readMessagesQuery(request.query, limits, asked))
        return refusal;
    selection.limit = asked.page.limit;
    const auto query = Query::parse(request.query, limits.queryPairsMax);
    if (!query)
        return Refusal{400, query.error().text};
    selection.search = query->find("search").value_or("");
    const std::string_view sort = query->find("sort").value_or("worst");
    if (sort == "name")
        selection.order = front::InboxSelection::Order::Name;
    else if (sort != "worst")
        return Refusal{400, "sort must be worst or name"};
    const auto offset = decodeCounter(query->find("offset").value_or("0"));
    if (!offset)
        return Refusal{400, "offset must be a whole number, 0 or more"};
    selection.offset = *offset;
    return std::nullopt;
}

} // namespace

void listInboxes(const Request& request, const Caller& caller)
{
    front::InboxSelection selection;
    if (const auto refusal = readInboxSelection(request, caller.limits(), selection))
        return caller.refuse(*refusal);
    selection.principal = caller.client.principal().token();
    listAfterRound(caller, selection, caller.client.lags().census().nextRound());
}

} // namespace dsmsg::api
