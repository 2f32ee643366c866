// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "core/api/FeedPosition.h"
#include "core/api/MessagesQuery.h"
#include "core/api/PageReader.h"
#include "core/api/json/MessageJson.h"
#include "core/api/json/NoticeJson.h"
#include "core/api/routes/Handlers.h"

namespace dsmsg::api {

namespace {

messaging::DeliveryQuery deliveryQuery(const messaging::PageQuery& page)
{
    const auto position = [](const std::optional<Seq>& given) {
        return given ? std::optional(DeliverySeq(given->value)) : std::nullopt;
    };
    messaging::DeliveryQuery query;
    query.after = position(page.after);
    query.before = position(page.before);
    query.limit = page.limit;
    query.sender = page.sender;
    query.recipient = page.recipient;
    query.filters = page.filters;
    query.from = page.from;
    query.to = page.to;
    return query;
}

front::FeedOrder orderOf(const MessagesQuery& asked)
{
    return asked.byDelivery ? front::FeedOrder::Delivery : front::FeedOrder::Seq;
}

front::FeedWish feedWish(const MessagesQuery& asked, std::uint64_t position)
{
    const messaging::PageQuery& page = asked.page;
    return {orderOf(asked), position, page.sender, page.recipient, page.from,
            page.to,        {},       true,        page.principal, page.filters};
}

/// Why the client may not read all that the query matches. Client::limit() checks a single recipient.
std::optional<front::Failure> refusalOfAll(const front::Client& client, const messaging::PageQuery& page)
{
    if (page.recipient)
        return std::nullopt;
    if (page.filters.empty())
        return client.admitFilter(messaging::TopicFilter::all(), true);
    for (const messaging::TopicFilter& filter : page.filters)
        if (auto failure = client.admitFilter(filter, true))
            return failure;
    return std::nullopt;
}

/// Maps a position of a former cluster to the position at which this cluster continues.
void followCluster(MessagesQuery& asked, const ClusterId& cluster)
{
    if (!asked.page.after)
        return;
    std::optional<std::uint64_t> position = asked.page.after->value;
    asked.renumbered = front::renumber(asked.cluster, cluster, orderOf(asked), position);
    if (!asked.renumbered)
        return;
    asked.page.after = Seq(*position);
    asked.after = static_cast<std::int64_t>(*position);
}

/// The end of a range that the page has skipped, and that need not be scanned again.
std::optional<std::uint64_t> skippedThrough(const WrittenPage& page, const MessagesQuery& asked)
{
    if (page.more)
        return page.next;
    const bool advances = asked.advances && !asked.before && isFiltered(asked.page) &&
                          page.through > asked.page.after.value_or(Seq()).value;
    return advances ? std::optional(page.through) : std::nullopt;
}

/// The last position of the page; on an empty page the given one, unless a stretch was skipped.
void writeNext(JsonWriter& json, const WrittenPage& page, const MessagesQuery& asked)
{
    json.key(asked.before ? "next_before" : "next_after");
    if (page.last)
        json.value(*page.last);
    else if (const auto through = skippedThrough(page, asked))
        json.value(*through);
    else
        json.value(asked.before ? asked.before : asked.after);
}

/// The messages that were removed between the position that the client gave and the last message of the page.
std::optional<front::Gap> gapIn(const front::Client& client, const MessagesQuery& asked,
                                const WrittenPage& page)
{
    const bool movesOn = page.last || (isFiltered(asked.page) && skippedThrough(page, asked));
    if (!asked.after || !movesOn)
        return std::nullopt;
    const auto after = static_cast<std::uint64_t>(std::max<std::int64_t>(*asked.after, 0));
    if (!isFiltered(asked.page))
        return page.gaps.since(after);
    // With a filter, only a gap before the first kept message can be told from messages that did not match.
    const auto firstKept = client.firstKeptAfter(orderOf(asked), after);
    if (!firstKept || *firstKept == after + 1)
        return std::nullopt;
    return front::Gap{after, *firstKept, *firstKept - after - 1, true};
}

/// Writes where the positions begin, and which cluster gave them out.
void writeOrigin(JsonWriter& json, const front::Client& client)
{
    json.field("first_seq", client.firstSeq()).field("cluster_id", node::clusterIdText(client.cluster()));
}

Response single(const Caller& caller, bool byDelivery, const Result<std::optional<Seq>>& seq)
{
    if (!seq)
        return refusalResponse({503, seq.error().text});
    auto stored =
        *seq ? caller.reader().bySeq(**seq) : Result<std::optional<messaging::StoredMessage>>(std::nullopt);
    if (!stored)
        return refusalResponse(readRefusal(stored.error()));
    if (*stored && ((*stored)->expired || (byDelivery && !(*stored)->delivery)))
        stored->reset();
    Response response;
    JsonWriter json(response.body);
    json.beginObject().key("messages").beginArray();
    std::optional<std::uint64_t> position;
    if (*stored) {
        writeMessage(json, **stored);
        position = byDelivery ? (*stored)->delivery.value : (*stored)->seq.value;
    }
    json.endArray().field("next_after", position);
    writeOrigin(json, caller.client);
    json.endObject();
    return response;
}

void writePage(const Caller& caller, const MessagesQuery& asked);

/// Waits for a message, and then answers with the page.
void park(const Caller& caller, const MessagesQuery& asked, std::uint64_t position, Response empty)
{
    // What came since the page was read lies after `position`, and the feed finds it.
    front::FeedWish wish = feedWish(asked, std::max(position, asked.page.after.value_or(Seq()).value));
    wish.isLocal = caller.readsLocally();
    caller.client.awaitMessage(
        {std::move(wish)}, asked.wait,
        caller.then([caller, asked, empty = std::move(empty)](const front::LongPolls::Wakeup& outcome) {
            if (!outcome.position && !outcome.beyond)
                return caller.answer(empty);
            MessagesQuery now = asked;
            now.beyond = outcome.beyond;
            if (outcome.position)
                now.page.after = Seq(*outcome.position).previous();
            now.wait = Milliseconds::zero();
            writePage(caller, now);
        }));
}

/// Writes the next part of the page. False: the request is answered, or waits for a message.
bool writeMore(const Caller& caller, const MessagesQuery& asked, PageAnswer& answer)
{
    const auto more = answer.page.writeMore(answer.response.body, answer.json);
    if (!more) {
        caller.refuse(readRefusal(more.error()));
        return false;
    }
    if (*more)
        return true;
    const WrittenPage& page = answer.page.written();
    answer.json.endArray();
    writeNext(answer.json, page, asked);
    writeOrigin(answer.json, caller.client);
    const auto write = [&answer](const char* name, const auto& notice) {
        if (notice)
            writeNotice(answer.json.key(name), *notice);
    };
    write("renumbered", asked.renumbered);
    write("gap", gapIn(caller.client, asked, page));
    write("beyond_end", asked.beyond);
    answer.json.endObject();
    if (!page.last && asked.wait > Milliseconds::zero())
        park(caller, asked, page.through, std::move(answer.response));
    else
        caller.answer(std::move(answer.response));
    return false;
}

void writePage(const Caller& caller, const MessagesQuery& asked)
{
    PageReader::Query query = asked.page;
    if (asked.byDelivery)
        query = deliveryQuery(asked.page);
    const auto answer = std::make_shared<PageAnswer>(
        PageReader(caller.reader(), caller.services.answers, std::move(query), caller.client.account()));
    caller.services.answers.write(caller.to.connection,
                                  [caller, asked, answer] { return writeMore(caller, asked, *answer); });
}

} // namespace

/// Reads the applied messages by seq, or the delivered ones by delivery seq; with wait=, once there is a
/// message.
void readMessages(const Request& request, const Caller& caller)
{
    MessagesQuery asked;
    if (const auto refusal = readMessagesQuery(request.query, caller.limits(), asked))
        return caller.refuse(*refusal);
    auto failure = caller.client.limit(asked.page);
    if (!failure && asked.isComplete)
        failure = refusalOfAll(caller.client, asked.page);
    if (!failure)
        failure = caller.client.admitRead(asked.cluster);
    if (failure)
        return caller.refuse(refusalOf(*failure));
    followCluster(asked, caller.client.cluster());
    if (!asked.msgId)
        return writePage(caller, asked);
    caller.ask(node::FindId{*asked.msgId, asked.idSpace.value_or(caller.client.principal().idSpace())},
               [caller, byDelivery = asked.byDelivery](const Result<std::optional<Seq>>& seq) {
                   return single(caller, byDelivery, seq);
               });
}

} // namespace dsmsg::api
