// SPDX-License-Identifier: GPL-3.0-or-later
//
// The messages as a principal may see them. Request handlers get no other reader, so none of them can forget
// to check rights.
#pragma once

#include <memory>
#include <utility>

#include "core/messaging/Store.h"

namespace dsmsg::front {

class GuardedReader final : public messaging::MessageReader
{
public:
    /// Without a token all messages are visible. `reader` outlives this.
    GuardedReader(messaging::MessageReader& reader, std::shared_ptr<const messaging::Token> principal)
        : reader_(reader)
        , principal_(std::move(principal))
    {
    }

    void guardFor(std::shared_ptr<const messaging::Token> principal) { principal_ = std::move(principal); }

    Result<messaging::Page> page(const messaging::PageQuery& query) override
    {
        return reader_.page(forHolder(query));
    }
    Result<messaging::DeliveryPage> deliveries(const messaging::DeliveryQuery& query) override
    {
        return reader_.deliveries(forHolder(query));
    }
    /// A hidden message is reported as missing: a refusal would reveal that it exists. So is a removed one,
    /// because its recipient is no longer known.
    Result<std::optional<messaging::StoredMessage>> bySeq(Seq seq) override
    {
        auto found = reader_.bySeq(seq);
        if (found && *found && principal_ &&
            ((*found)->expired || !principal_->mayReadMessage((*found)->message)))
            found->reset();
        return found;
    }
    Result<messaging::AppliedState> applied() override { return reader_.applied(); }
    Result<std::vector<messaging::InboxFilter>> inboxFilters(const std::string& first,
                                                             const std::string& last) override
    {
        return reader_.inboxFilters(first, last);
    }
    Result<std::optional<Seq>> cursor(const std::string& recipient) override
    {
        return reader_.cursor(recipient);
    }
    Result<std::vector<messaging::InboxCursor>> cursorsAfter(const std::optional<std::string>& after,
                                                             std::size_t limit) override
    {
        return reader_.cursorsAfter(after, limit);
    }
    Result<messaging::InboxSummary> inboxes(std::size_t limit) override { return reader_.inboxes(limit); }

private:
    template <class Query>
    Query forHolder(Query query) const
    {
        query.principal = principal_;
        return query;
    }

    messaging::MessageReader& reader_;
    std::shared_ptr<const messaging::Token> principal_;
};

} // namespace dsmsg::front
