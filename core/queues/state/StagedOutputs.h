// SPDX-License-Identifier: GPL-3.0-or-later
//
// The outputs that are too large for one entry. Such an output comes in parts, which are no messages yet. The
// entry that settles its job commits it. From then on, any leader stores its parts as messages, one in each
// entry (dispatch/LargeOutputs.h). It is replicated.
#pragma once

#include "core/messaging/Draft.h"
#include "core/queues/JobTypes.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

struct StagedOutput
{
    std::string queue;
    Seq job;
    std::uint64_t key = 0; ///< OutputStep::key
    std::uint64_t parts = 0;
    std::uint64_t stored = 0; ///< the parts that have become messages
    std::uint64_t bytes = 0;
    Seq flow{}; ///< 0: it is not committed
    UnixTime changed{};
};

class StagedOutputs
{
public:
    /// `rows` outlives this.
    explicit StagedOutputs(QueueRows& rows)
        : rows_(rows)
    {
    }

    /// Call this after the rows are loaded.
    void load();

    /// Memory holds them all, because QueueLimits::stagedBytes keeps them few.
    const std::vector<StagedOutput>& all() const { return outputs_; }
    /// Null: the job has none.
    const StagedOutput* find(std::string_view queue, Seq job) const;
    /// The drafts of the first part that is not stored yet.
    std::vector<messaging::Draft> nextPart(const StagedOutput& output) const;
    /// The open job that was there instead of a unique job of this output; 0: none.
    Seq holderOf(const StagedOutput& output, const messaging::IdHash& id) const;

    /// Adds a part. `flow`: of a step that commits.
    void add(const OutputStep& step, Seq flow, UnixTime stamp);
    void noteHolder(const StagedOutput& output, const messaging::IdHash& id, Seq holder);
    /// Erases the next part. True: it was the last.
    bool advance(StagedOutput output);
    void drop(const StagedOutput& output);

private:
    /// The key of its row, which all its other rows have as a prefix.
    std::string keyOf(const StagedOutput& output) const;
    std::string keyOfPart(const StagedOutput& output, std::uint64_t part) const;
    void put(const StagedOutput& output);
    void eraseAll(const std::string& prefix);

    QueueRows& rows_;
    std::vector<StagedOutput> outputs_;
};

std::string packDrafts(std::span<const messaging::Draft> drafts);

} // namespace dsmsg::queues
