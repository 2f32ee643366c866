// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/PageReader.h"

#include <algorithm>
#include <utility>

#include "core/api/json/MessageJson.h"

namespace dsmsg::api {

namespace {

auto read(messaging::MessageReader& reader, const messaging::PageQuery& query)
{
    return reader.page(query);
}
auto read(messaging::MessageReader& reader, const messaging::DeliveryQuery& query)
{
    return reader.deliveries(query);
}
Seq positionOf(const messaging::StoredMessage& stored, const messaging::PageQuery&)
{
    return stored.seq;
}
DeliverySeq positionOf(const messaging::StoredMessage& stored, const messaging::DeliveryQuery&)
{
    return stored.delivery;
}

std::size_t payloadBytes(const std::vector<messaging::StoredMessage>& messages)
{
    std::size_t bytes = 0;
    for (const messaging::StoredMessage& stored : messages)
        bytes += messaging::carriedBytes(stored.message);
    return bytes;
}

} // namespace

PageReader::PageReader(messaging::MessageReader& reader, const LongAnswers& answers, Query query,
                       std::uint64_t account)
    : reader_(reader)
    , answers_(answers)
    , account_(account)
    , query_(std::move(query))
    , left_(std::visit([](const auto& asked) { return asked.limit; }, query_))
{
}

Result<bool> PageReader::writeMore(std::string& body, JsonWriter& json)
{
    const Result<bool> more =
        writeRead_ ? std::exchange(writeRead_, {})(body, json)
                   : std::visit([&](auto& query) { return readStep(query, body, json); }, query_);
    if (more && !*more && body.capacity() > 8 * std::max(body.size(), LongAnswers::bytesPerStep))
        body.shrink_to_fit(); // too much was reserved, and a slow client may hold the body for long
    return more;
}

template <class OneQuery>
Result<bool> PageReader::readStep(OneQuery& query, std::string& body, JsonWriter& json)
{
    query.limit = std::min(left_, LongAnswers::messagesPerStep);
    query.bytesMax = LongAnswers::bytesPerStep;
    auto page = read(reader_, query);
    if (!page)
        return page.error();
    if (payloadBytes(page->messages) > front::smallBufferBytesMax) {
        if (auto admitted = answers_.admitLarge(account_); !admitted)
            return admitted.error();
    }
    // The first step also writes, so that an answer with one large message waits for no long answer.
    if (count_ == 0 || payloadBytes(page->messages) < 2 * LongAnswers::bytesPerStep)
        return writeStep(query, *page, body, json);
    writeRead_ = std::bind_front(&PageReader::writeStep<OneQuery, std::decay_t<decltype(*page)>>, this,
                                 std::ref(query), std::move(*page));
    return true;
}

/// Reserves room for the likely size of the page: moving megabytes whenever the body doubles would block the
/// other clients.
void PageReader::makeRoom(std::string& body, std::size_t bytesMax) const
{
    if (count_ == 0 || body.size() < LongAnswers::bytesPerStep)
        return;
    const std::size_t each = body.size() / count_;
    const std::size_t expected = std::min(body.size() + each * left_, bytesMax + each);
    if (expected > body.capacity())
        body.reserve(expected + expected / 8);
}

template <class OneQuery, class Page>
bool PageReader::writeStep(OneQuery& query, const Page& page, std::string& body, JsonWriter& json)
{
    const std::size_t bytesMax = answers_.pageBytesMax(body.size());
    makeRoom(body, bytesMax);
    std::uint32_t used = 0;
    for (const messaging::StoredMessage& stored : page.messages) {
        if (body.size() >= bytesMax)
            break;
        writeMessage(json, stored);
        written_.last = positionOf(stored, query).value;
        written_.gaps.meet(*written_.last);
        ++used;
    }
    left_ -= used;
    count_ += used;
    const bool cut = used < page.messages.size();
    written_.more = page.more || cut;
    written_.through = page.scannedThrough.value;
    // Further on than the last message when a filter skipped what came after it.
    written_.next = page.more && !cut ? std::optional(written_.through) : written_.last;
    if (written_.next)
        (query.before ? query.before : query.after) = decltype(page.scannedThrough)(*written_.next);
    // A step that is not full has reached the scan limit of one answer, so the page ends.
    const bool stepFull = used == query.limit || payloadBytes(page.messages) >= query.bytesMax;
    return page.more && !cut && stepFull && left_ > 0 && body.size() < bytesMax;
}

} // namespace dsmsg::api
