// SPDX-License-Identifier: GPL-3.0-or-later
//
// A change is [job, queue, id, group, cancels, [first, count, queue, ...]].
// A step is [queue, job, kind, key, part, drafts].
#include "core/messaging/jobs/Flows.h"

#include <algorithm>
#include <utility>

namespace dsmsg::messaging {

namespace {

constexpr std::uint64_t flowChangeFields = 6;
constexpr std::uint64_t membersFields = 3;
constexpr std::uint64_t outputStepFields = 6;

} // namespace

bool FlowChange::has(std::uint64_t position) const
{
    const auto after = std::ranges::upper_bound(members, position, {}, &Members::first);
    return after != members.begin() && position - after[-1].first < after[-1].count;
}

void writeFlowChange(CborWriter& writer, const FlowChange& change)
{
    writer.array(flowChangeFields);
    writer.unsignedInteger(change.job.value);
    for (const std::string* text : {&change.queue, &change.id, &change.group})
        writer.bytes(*text);
    writer.boolean(change.cancels);
    writer.array(membersFields * change.members.size());
    for (const FlowChange::Members& members : change.members) {
        writer.unsignedInteger(members.first);
        writer.unsignedInteger(members.count);
        writer.bytes(members.queue);
    }
}

FlowChange readFlowChange(CborReader& reader)
{
    if (reader.array() != flowChangeFields)
        reader.fail();
    FlowChange change{Seq(reader.unsignedInteger())};
    for (std::string* text : {&change.queue, &change.id, &change.group})
        *text = reader.bytes();
    change.cancels = reader.boolean();
    const std::uint64_t values = reader.array();
    if (values % membersFields != 0)
        reader.fail();
    for (std::uint64_t end = 0; change.members.size() < values / membersFields && reader.ok();) {
        FlowChange::Members& members = change.members.emplace_back();
        members = {reader.unsignedInteger(), reader.unsignedInteger(), std::string(reader.bytes())};
        if (members.first < end || members.first > UINT32_MAX || members.count > UINT32_MAX)
            reader.fail();
        end = members.first + members.count;
    }
    return change;
}

void writeOutputStep(CborWriter& writer, const OutputStep& step)
{
    writer.array(outputStepFields);
    writer.bytes(step.queue);
    for (const std::uint64_t number :
         {step.job.value, std::uint64_t{std::to_underlying(step.kind)}, step.key, step.part})
        writer.unsignedInteger(number);
    writer.bytes(step.drafts);
}

OutputStep readOutputStep(CborReader& reader)
{
    if (reader.array() != outputStepFields)
        reader.fail();
    OutputStep step{std::string(reader.bytes()), Seq(reader.unsignedInteger())};
    if (const std::uint64_t kind = reader.unsignedInteger();
        kind <= std::to_underlying(OutputStep::Kind::Drop))
        step.kind = static_cast<OutputStep::Kind>(kind);
    else
        reader.fail();
    step.key = reader.unsignedInteger();
    step.part = reader.unsignedInteger();
    step.drafts = reader.bytes();
    return step;
}

} // namespace dsmsg::messaging
