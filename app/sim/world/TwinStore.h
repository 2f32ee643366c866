// SPDX-License-Identifier: GPL-3.0-or-later
//
// The state of a simulated node: a MemoryStore, and in some seeds the StateStore of the product beside it.
// Then every call goes to both, the product's answer counts, and any difference is a violation.
//
// The leaves of queues are the exception: only one store keeps them, the product's if there is one. A power
// cut may undo transactions of the index that no applied index tells apart, and each store stamps leaves its
// own way.
#pragma once

#include <functional>
#include <string>

#include "app/sim/disk/NodeStorage.h"
#include "app/sim/memory/MemoryStore.h"

namespace dsmsg::sim {

/// Receives a description of what the product's storage did wrong.
using StorageComplaint = std::function<void(const std::string&)>;

class TwinStore final : public testing::MemoryStore
{
public:
    /// `real` may be null, and outlives it.
    TwinStore(testing::NodeStorage* real, StorageComplaint complain)
        : real_(real)
        , complain_(std::move(complain))
    {
    }
    /// Replaces what the memory holds. The product's store must hold the same by then.
    void become(const testing::MemoryStore& store) { testing::MemoryStore::operator=(store); }
    /// Complains when the two do not hold the same.
    void compare() const;

    Result<void> begin() override;
    Result<std::vector<std::optional<Seq>>> findIds(std::span<const messaging::IdHash> ids) override;
    Result<void> addBatch(const messaging::BatchRecord& batch) override;
    Result<void> addDeliveries(std::span<const messaging::DeliveryRun> runs) override;
    Result<std::vector<messaging::RemovedMessage>>
    remove(std::span<const messaging::SeqRange> ranges) override;
    Result<void> markTombstones() override;
    void stampTombstones(UnixTime removedAt) override;
    Result<std::vector<messaging::SeqRange>> forget(std::span<const messaging::SeqRange> ranges) override;
    Result<void> addGap(messaging::SeqRange seqs) override;
    Result<messaging::TombstonePage> tombstones(messaging::SeqRange range, std::size_t bytesMax) override;
    Result<std::vector<messaging::DeliveryRun>> deliveredAfter(DeliverySeq after,
                                                               std::size_t runsMax) override;
    Result<Seq> nextKept(Seq from) override;
    Result<std::optional<Seq>> findCursor(const std::string& recipient) override;
    Result<std::size_t> cursorCount() override;
    Result<void> setCursor(const messaging::InboxCursor& cursor) override;
    Result<void> removeCursors(const std::optional<std::string>& recipient) override;
    Result<void> setRule(const messaging::RetentionRule& rule) override;
    Result<std::vector<messaging::RetentionRule>> rules() override;
    Result<void> setToken(const messaging::SetToken& order) override;
    Result<std::vector<messaging::Token>> tokens() override;
    Result<void> setPart(const messaging::StatePart& part) override;
    Result<std::vector<messaging::StatePart>> parts() override;
    Result<std::optional<messaging::Leaf>> leafAt(std::string_view key) override;
    Result<void> putLeaf(const messaging::Leaf& leaf) override;
    Result<void> removeLeaves(std::string_view from, std::string_view end) override;
    Result<messaging::WrittenLeaves> leavesAfter(std::uint64_t stamp, std::size_t bytesMax) override;
    Result<std::vector<Seq>> expired(UnixTime now, std::size_t limit) override;
    Result<void> commit(const messaging::AppliedState& state) override;
    void rollback() override;
    Result<messaging::StateChunk> readChunk(Seq after, std::size_t bytesMax) override;
    Result<std::vector<messaging::HeldMessage>> undelivered() override;

private:
    template <class Value, class Call>
    Result<Value> both(const char* what, Result<Value> expected, const Call& call) const;
    void compare(const messaging::StateChunk& chunk, const messaging::StateChunk& expected) const;

    testing::NodeStorage* const real_;
    const StorageComplaint complain_;
};

/// Reads the state in use: from the product's store where there is one.
class TwinReader final : public messaging::MessageReader
{
public:
    TwinReader(testing::NodeStorage* real, const testing::MemoryStore& store)
        : real_(real)
        , memory_(store)
    {
    }

    Result<messaging::Page> page(const messaging::PageQuery& query) override { return in().page(query); }
    Result<messaging::DeliveryPage> deliveries(const messaging::DeliveryQuery& query) override
    {
        return in().deliveries(query);
    }
    Result<std::optional<messaging::StoredMessage>> bySeq(Seq seq) override { return in().bySeq(seq); }
    Result<std::vector<messaging::StoredMessage>> bySeqs(std::span<const Seq> seqs) override
    {
        return in().bySeqs(seqs);
    }
    Result<messaging::AppliedState> applied() override { return in().applied(); }
    Result<std::optional<Seq>> cursor(const std::string& recipient) override
    {
        return in().cursor(recipient);
    }
    Result<std::vector<messaging::InboxCursor>> cursorsAfter(const std::optional<std::string>& after,
                                                             std::size_t limit) override
    {
        return in().cursorsAfter(after, limit);
    }
    Result<messaging::InboxSummary> inboxes(std::size_t limit) override { return in().inboxes(limit); }

private:
    messaging::MessageReader& in() { return real_ != nullptr ? real_->reader() : memory_; }

    testing::NodeStorage* const real_;
    testing::MemoryReader memory_;
};

} // namespace dsmsg::sim
