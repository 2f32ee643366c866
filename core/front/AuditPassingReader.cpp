// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/AuditPassingReader.h"

namespace dsmsg::front {

namespace {

constexpr std::chrono::milliseconds idleInterval{250};
constexpr std::chrono::milliseconds busyInterval{1};

constexpr std::uint32_t notesPerStep = 64;

template <class Query>
Query fewAfter(std::uint64_t position, std::uint32_t limit)
{
    Query query;
    query.after.emplace(position);
    query.limit = limit;
    query.bytesMax = std::size_t{64} * 1024;
    return query;
}

} // namespace

AuditPassingReader::AuditPassingReader(std::unique_ptr<messaging::MessageReader> reader)
    : reader_(std::move(reader))
{
    QObject::connect(&timer_, &QTimer::timeout, [this] { step(); });
}

void AuditPassingReader::follow()
{
    if (!timer_.isActive())
        timer_.start(busyInterval);
}

template <class Page, class Position>
bool AuditPassingReader::pass(const Result<Page>& page, Position messaging::StoredMessage::*positionOf,
                              Progress& progress)
{
    if (!page)
        return false;
    const auto removedThrough = [&progress](std::uint64_t position) {
        if (position > progress.scanned)
            progress.scanned = progress.floor = position;
    };
    for (const messaging::StoredMessage& stored : page->messages) {
        removedThrough((stored.*positionOf).value - 1);
        if (stored.message.recipient != messaging::auditRecipient)
            return false;
        progress.scanned = (stored.*positionOf).value;
    }
    removedThrough(page->scannedThrough.value);
    return page->more;
}

bool AuditPassingReader::advance(FeedOrder order, Progress& progress, std::uint32_t limit)
{
    using messaging::StoredMessage;
    if (order == FeedOrder::Seq)
        return pass(reader_->page(fewAfter<messaging::PageQuery>(progress.scanned, limit)),
                    &StoredMessage::seq, progress);
    return pass(reader_->deliveries(fewAfter<messaging::DeliveryQuery>(progress.scanned, limit)),
                &StoredMessage::delivery, progress);
}

std::uint64_t AuditPassingReader::firstKeptPastAudit(FeedOrder order, std::uint64_t position)
{
    // Scan on from the floor, because more messages may have been removed since it was computed.
    const std::uint64_t from = std::max(position, floor(order));
    Progress progress{from, from};
    if (advance(order, progress, 1))
        advance(order, progress, notesPerStep);
    return progress.floor + 1;
}

void AuditPassingReader::step()
{

    const auto state = reader_->applied();
    const std::uint64_t removed = state ? state->lastSeq.value - state->kept.messages : removedSeen_;
    bool more = false;
    if (removed != removedSeen_) {
        auto& [bySeq, byDelivery] = progress_;
        more = advance(FeedOrder::Seq, bySeq, notesPerStep);
        more |= advance(FeedOrder::Delivery, byDelivery, notesPerStep);
    }
    removedSeen_ = more ? removedSeen_ : removed;
    timer_.setInterval(more ? busyInterval : idleInterval);
}

} // namespace dsmsg::front
