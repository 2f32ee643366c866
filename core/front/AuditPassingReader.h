// SPDX-License-Identifier: GPL-3.0-or-later
//
// General retention does not remove the audit, so the first kept message is an old audit entry, with millions
// of removed messages after it. For tokens that cannot read the audit, this reader begins at the first kept
// message that is no audit entry.
#pragma once

#include <QTimer>
#include <array>

#include "core/front/feed/FeedNotices.h"

namespace dsmsg::front {

class AuditPassingReader final : public messaging::MessageReader
{
public:
    /// Must be constructed in a thread with an event loop.
    explicit AuditPassingReader(std::unique_ptr<messaging::MessageReader> reader);

    /// The last removed message before which only the audit is kept; 0: there is none, or none is found yet.
    std::uint64_t floor(FeedOrder order) const { return progress_[static_cast<std::size_t>(order)].floor; }
    /// As front::firstKeptAfter, for a client that cannot read the audit.
    std::uint64_t firstKeptPastAudit(FeedOrder order, std::uint64_t position);
    /// Starts a timer that advances the floor as messages are removed.
    void follow();

    Result<messaging::Page> page(const messaging::PageQuery& query) override
    {
        return reader_->page(raised(query, Seq(floor(FeedOrder::Seq))));
    }
    Result<messaging::DeliveryPage> deliveries(const messaging::DeliveryQuery& query) override
    {
        return reader_->deliveries(raised(query, DeliverySeq(floor(FeedOrder::Delivery))));
    }
    Result<std::optional<messaging::StoredMessage>> bySeq(Seq seq) override { return reader_->bySeq(seq); }
    Result<messaging::AppliedState> applied() override { return reader_->applied(); }
    Result<std::vector<messaging::InboxFilter>> inboxFilters(const std::string& first,
                                                             const std::string& last) override
    {
        return reader_->inboxFilters(first, last);
    }
    Result<std::optional<Seq>> cursor(const std::string& recipient) override
    {
        return reader_->cursor(recipient);
    }
    Result<std::vector<messaging::InboxCursor>> cursorsAfter(const std::optional<std::string>& after,
                                                             std::size_t limit) override
    {
        return reader_->cursorsAfter(after, limit);
    }
    Result<messaging::InboxSummary> inboxes(std::size_t limit) override { return reader_->inboxes(limit); }

private:
    struct Progress
    {
        std::uint64_t scanned = 0; ///< up to here only the audit is kept
        std::uint64_t floor = 0;
    };

    template <class Query, class Position>
    static Query raised(Query query, Position floor)
    {
        if (query.principal && floor && query.after.value_or(Position()) < floor)
            query.after = floor;
        return query;
    }

    void step();
    /// Reads up to `limit` messages from `progress` on. True: there is more to read.
    bool advance(FeedOrder order, Progress& progress, std::uint32_t limit);

    template <class Page, class Position>
    static bool pass(const Result<Page>& page, Position messaging::StoredMessage::*positionOf,
                     Progress& progress);

    const std::unique_ptr<messaging::MessageReader> reader_;
    std::array<Progress, 2> progress_; ///< by FeedOrder
    std::uint64_t removedSeen_ = 0;    ///< the count of removed messages when the last scan ended
    QTimer timer_;
};

} // namespace dsmsg::front
