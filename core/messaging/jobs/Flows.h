// SPDX-License-Identifier: GPL-3.0-or-later
//
// The operations on flows in the log. A flow is the jobs of a graph, and all the jobs that they return. Its
// number is the seq of its first job.
#pragma once

#include <string>
#include <vector>

#include "core/base/Cbor.h"
#include "core/base/Ids.h"

namespace dsmsg::messaging {

/// Adds messages of its own command to a flow, or cancels the flow.
struct FlowChange
{
    /// Neighbouring messages of the command. A duplicate among them is skipped.
    struct Members
    {
        std::uint64_t first = 0;
        std::uint64_t count = 0;
        std::string queue{}; ///< in which they count; empty: that of their recipient's name
        bool operator==(const Members&) const = default;
    };

    Seq job{}; ///< of the flow. 0: a flow begins with the first member
    // If `job` is in no flow, one begins with it. These three describe it for that case.
    std::string queue{};
    std::string id{};
    std::string group{};
    std::vector<Members> members{}; ///< ascending
    bool cancels = false;

    bool has(std::uint64_t position) const;
    bool operator==(const FlowChange&) const = default;
};

/// A step of an output, which is what a job returns, if that is too large for one entry.
struct OutputStep
{
    enum class Kind : std::uint8_t
    {
        Add,     ///< a part; the first one replaces what another try has added
        Commit,  ///< adds the last part, in the entry that settles the job
        Advance, ///< this entry has the messages of the next part
        Expire,  ///< drops the output, unless it is committed
        Drop
    };

    std::string queue;
    Seq job;
    Kind kind = Kind::Add;
    // Of Add and Commit.
    std::uint64_t key = 0; ///< tells the outputs of one job apart
    std::uint64_t part = 0;
    std::string drafts{}; ///< queues::packDrafts()
    bool operator==(const OutputStep&) const = default;
};

// Reading fails the reader when a value is out of bounds.
void writeFlowChange(CborWriter& writer, const FlowChange& change);
FlowChange readFlowChange(CborReader& reader);
void writeOutputStep(CborWriter& writer, const OutputStep& step);
OutputStep readOutputStep(CborReader& reader);

} // namespace dsmsg::messaging
