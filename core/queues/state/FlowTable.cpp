// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/state/FlowTable.h"

#include <algorithm>

#include "core/messaging/KeyNumbers.h"

namespace dsmsg::queues {

namespace {

// The lists, with their keys and values. Flows are listed by the complement of their seq, the newest first.
constexpr char flowRows = '1';        // flow: Flow
constexpr char unfinishedFlows = '2'; // flow
constexpr char nameKeepers = '3';     // flow, seq
constexpr char memberRows = '4';      // seq: FlowMember
constexpr char membersByState = '5';  // flow, state, seq
constexpr char membersByQueue = '6';  // shortName() of the queue, seq; only open members
constexpr char flowNotes = '7';       // a stopped flow that may have jobs to cancel
constexpr char purgeNotes = '8';      // shortName() of the queue: the members after a seq, up to another

/// Beyond this many counts, further names of a queue share one. Beyond twice as many, further queues do.
constexpr std::size_t namedCountsMax = 100;

bool isOpen(MemberState state)
{
    return state <= MemberState::Dead;
}

std::uint64_t placeOfCounts(Flow& flow, std::string_view queue, std::string_view name)
{
    const auto placeOf = [&](std::string_view ofQueue, std::string_view ofName) {
        return static_cast<std::uint64_t>(std::ranges::find_if(flow.counts,
                                                               [&](const FlowCounts& counts) {
                                                                   return counts.queue == ofQueue &&
                                                                          counts.name == ofName;
                                                               }) -
                                          flow.counts.begin());
    };
    const std::size_t size = flow.counts.size();
    if (placeOf(queue, name) == size && size >= namedCountsMax)
        name = {};
    if (placeOf(queue, name) == size && size >= 2 * namedCountsMax)
        queue = {};
    const std::uint64_t place = placeOf(queue, name);
    if (place == size)
        flow.counts.push_back({std::string(queue), std::string(name)});
    return place;
}

/// The stop comes first, because takes and settlements read nothing else.
std::string rowOf(const Flow& flow)
{
    CborWriter writer;
    writer.unsignedInteger(std::to_underlying(flow.stop));
    for (const std::string* text : {&flow.id, &flow.queue, &flow.name, &flow.ref, &flow.group})
        writer.bytes(*text);
    for (const UnixTime time : {flow.began, flow.changed})
        writer.integer(time.time_since_epoch().count());
    writer.boolean(flow.failsFast);
    writer.unsignedInteger(flow.kept);
    writer.unsignedInteger(flow.outputs);
    for (const FlowCounts& counts : flow.counts) {
        writer.bytes(counts.queue);
        writer.bytes(counts.name);
        for (const std::uint64_t jobs : counts.jobs)
            writer.unsignedInteger(jobs);
    }
    return writer.take();
}

} // namespace

void FlowTable::load()
{
    changed_.clear();
    wereUnderway_.clear();
    wasUsed_ = rows_.first(rows_.key(0, flowRows)) || rows_.first(rows_.key(0, purgeNotes));
}

std::string FlowTable::listOf(Seq flow, MemberState state) const
{
    return rows_.key(0, membersByState, flow.value) + static_cast<char>(state);
}

std::string FlowTable::openListOf(std::string_view queue) const
{
    return withName(rows_.key(0, membersByQueue), shortName(queue));
}

std::optional<Flow> FlowTable::find(Seq flow) const
{
    if (const auto changed = changed_.find(flow); changed != changed_.end())
        return changed->second;
    const auto value = wasUsed_ ? rows_.find(rows_.key(0, flowRows, ~flow.value)) : std::nullopt;
    if (!value)
        return std::nullopt;
    CborReader reader(*value);
    Flow found{.seq = flow, .stop = static_cast<Flow::Stop>(reader.unsignedInteger())};
    for (std::string* text : {&found.id, &found.queue, &found.name, &found.ref, &found.group})
        *text = reader.bytes();
    for (UnixTime* time : {&found.began, &found.changed})
        *time = UnixTime(messaging::readDuration(reader, messaging::timeMax));
    found.failsFast = reader.boolean();
    found.kept = reader.unsignedInteger();
    found.outputs = reader.unsignedInteger();
    while (reader.ok() && !reader.finished()) {
        found.counts.push_back({std::string(reader.bytes()), std::string(reader.bytes())});
        for (std::uint64_t& jobs : found.counts.back().jobs)
            jobs = reader.unsignedInteger();
    }
    if (reader.ok() && found.stop <= Flow::Stop::Cancellation)
        return found;
    rows_.damaged();
    return std::nullopt;
}

std::optional<FlowMember> FlowTable::member(Seq seq) const
{
    const auto value = wasUsed_ ? rows_.find(rows_.key(0, memberRows, seq.value)) : std::nullopt;
    if (!value)
        return std::nullopt;
    CborReader reader(*value);
    FlowMember member{seq,
                      std::string(reader.bytes()),
                      std::string(reader.bytes()),
                      static_cast<MemberState>(reader.unsignedInteger()),
                      Seq(reader.unsignedInteger()),
                      reader.unsignedInteger()};
    if (reader.finished() && member.state <= MemberState::Done)
        return member;
    rows_.damaged();
    return std::nullopt;
}

std::optional<FlowMember> FlowTable::member(std::string_view queue, Seq seq) const
{
    auto found = member(seq);
    if (found && found->queue != queue)
        found.reset();
    return found;
}

void FlowTable::put(const FlowMember& member)
{
    CborWriter writer;
    writer.bytes(member.queue);
    writer.bytes(member.id);
    for (const std::uint64_t number :
         {std::uint64_t{std::to_underlying(member.state)}, member.flow.value, member.counts})
        writer.unsignedInteger(number);
    rows_.put(rows_.key(0, memberRows, member.seq.value), writer.buffer());
}

Seq FlowTable::flowOf(Seq seq) const
{
    if (const auto found = member(seq))
        return found->flow;
    return wasUsed_ && (changed_.contains(seq) || rows_.find(rows_.key(0, flowRows, ~seq.value))) ? seq
                                                                                                  : Seq();
}

Flow::Stop FlowTable::stopOf(std::string_view queue, Seq seq) const
{
    const auto found = member(queue, seq);
    const auto value = found ? rows_.find(rows_.key(0, flowRows, ~found->flow.value)) : std::nullopt;
    return value ? static_cast<Flow::Stop>(CborReader(*value).unsignedInteger()) : Flow::Stop::None;
}

std::optional<FlowMember> FlowTable::memberAfter(Seq flow, MemberState state, Seq after) const
{
    const auto seq = rows_.seqAfter(listOf(flow, state), after);
    return seq ? member(*seq) : std::nullopt;
}

std::optional<Seq> FlowTable::nameKeeperAfter(Seq flow, Seq after) const
{
    return wasUsed_ ? rows_.seqAfter(rows_.key(0, nameKeepers, flow.value), after) : std::nullopt;
}

Seq FlowTable::flowBefore(Seq before, bool isUnfinished) const
{
    const auto next = rows_.seqAfter(rows_.key(0, isUnfinished ? unfinishedFlows : flowRows),
                                     before ? Seq(~before.value) : Seq());
    return next ? Seq(~next->value) : Seq();
}

Flow& FlowTable::edit(Seq flow)
{
    auto place = changed_.find(flow);
    if (place == changed_.end()) {
        place = changed_.emplace(flow, find(flow).value_or(Flow{.seq = flow})).first;
        if (!place->second.hasEnded())
            wereUnderway_.insert(flow);
    }
    return place->second;
}

void FlowTable::begin(Flow flow)
{
    wasUsed_ = true;
    flow.began = flow.changed = stamp_;
    const Seq seq = flow.seq;
    changed_.emplace(seq, std::move(flow));
}

void FlowTable::list(const FlowMember& member, bool lists)
{
    if (member.state >= MemberState::Replaced)
        return;
    const std::string key = withSeq(listOf(member.flow, member.state), member.seq);
    lists ? rows_.put(key, {}) : rows_.erase(key);
}

void FlowTable::stop(Flow& flow, Flow::Stop why)
{
    flow.stop = why;
    if (why != Flow::Stop::None)
        rows_.put(rows_.key(0, flowNotes, flow.seq.value), {});
}

void FlowTable::add(FlowMember member, const JobOptions& options)
{
    Flow& flow = edit(member.flow);
    member.counts = placeOfCounts(flow, member.queue, options.name);
    ++flow.counts[member.counts].of(member.state);
    ++flow.kept;
    flow.changed = stamp_;
    put(member);
    list(member, true);
    if (isOpen(member.state))
        rows_.put(withSeq(openListOf(member.queue), member.seq), {});
    if (options.isUniqueForFlow() && member.seq != member.flow)
        rows_.put(withSeq(rows_.key(0, nameKeepers, member.flow.value), member.seq), {});
    flow.failsFast = flow.failsFast || options.failFast;
    stop(flow, flow.stop);
}

void FlowTable::set(FlowMember member, MemberState state)
{
    if (member.state == state)
        return;
    Flow& flow = edit(member.flow);
    if (member.counts >= flow.counts.size())
        return rows_.damaged();
    list(member, false);
    const MemberState before = std::exchange(member.state, state);
    list(member, true);
    put(member);
    if (isOpen(before) != isOpen(state)) {
        const std::string key = withSeq(openListOf(member.queue), member.seq);
        isOpen(state) ? rows_.put(key, {}) : rows_.erase(key);
    }
    --flow.counts[member.counts].of(before);
    ++flow.counts[member.counts].of(state);
    flow.changed = stamp_;

    if (flow.stop == Flow::Stop::Failure && !isLive(before) && state < MemberState::Leased)
        stop(flow, Flow::Stop::None);
    else if (flow.failsFast && flow.stop == Flow::Stop::None && isLive(before) && isUnsuccessful(state))
        stop(flow, Flow::Stop::Failure);
    else if (isOpen(state))
        stop(flow, flow.stop);
}

void FlowTable::cancel(Seq flow)
{
    edit(flow).changed = stamp_;
    stop(edit(flow), Flow::Stop::Cancellation);
}

void FlowTable::countOutput(Seq flow, bool isPending)
{
    isPending ? ++edit(flow).outputs : --edit(flow).outputs;
}

void FlowTable::removed(Seq seq)
{
    auto found = member(seq);
    if (!found)
        return;
    if (isOpen(found->state)) {
        set(*found, MemberState::Cancelled);
        found->state = MemberState::Cancelled;
    }
    list(*found, false);
    rows_.erase(withSeq(rows_.key(0, nameKeepers, found->flow.value), seq));
    rows_.erase(rows_.key(0, memberRows, seq.value));
    --edit(found->flow).kept;
}

void FlowTable::purged(std::string_view queue, Seq through)
{
    if (const auto last = wasUsed_ ? rows_.seqBefore(openListOf(queue), {}) : std::nullopt)
        rows_.put(withName(rows_.key(0, purgeNotes), shortName(queue)),
                  withSeq(withSeq({}, Seq()), std::min(through, *last)));
}

bool FlowTable::hasNews() const
{
    return wasUsed_ && (rows_.first(rows_.key(0, flowNotes)) || rows_.first(rows_.key(0, purgeNotes)));
}

std::optional<FlowMember> FlowTable::takePurged()
{
    while (const auto note = rows_.first(rows_.key(0, purgeNotes))) {
        const std::string key(note->key);
        const Seq after(messaging::numberIn(note->value.substr(0, sizeof(Seq))));
        const Seq through(messaging::lastNumberIn(note->value));
        const auto seq =
            rows_.seqAfter(rows_.key(0, membersByQueue) + key.substr(QueueRows::listBytes), after);
        if (seq && *seq <= through) {
            rows_.put(key, withSeq(withSeq({}, *seq), through));
            return member(*seq);
        }
        rows_.erase(key);
    }
    return std::nullopt;
}

std::vector<FlowMember> FlowTable::toCancel(std::size_t most)
{
    using enum MemberState;
    std::vector<FlowMember> members;
    const std::string notes = rows_.key(0, flowNotes);
    for (auto flow = rows_.seqAfter(notes, {}); flow && members.size() < most;
         flow = rows_.seqAfter(notes, *flow)) {
        const Flow::Stop why = find(*flow).value_or(Flow()).stop;
        // Successors go first, or each would be held for a moment.
        for (const MemberState state : {Held, Awaiting, Waiting, Dead}) {
            if (why == Flow::Stop::None || (state == Dead && why == Flow::Stop::Failure))
                break;
            for (auto next = memberAfter(*flow, state, {}); next && members.size() < most;
                 next = memberAfter(*flow, state, members.back().seq))
                members.push_back(std::move(*next));
        }
        if (members.size() < most)
            rows_.erase(withSeq(notes, *flow));
    }
    return members;
}

std::vector<Seq> FlowTable::started() const
{
    std::vector<Seq> flows;
    for (const auto& [seq, flow] : changed_) {
        if (!wereUnderway_.contains(seq) && !flow.hasEnded())
            flows.push_back(seq);
    }
    return flows;
}

std::vector<Seq> FlowTable::write()
{
    wereUnderway_.clear();
    std::vector<Seq> ended;
    for (const auto& [seq, flow] : std::exchange(changed_, {})) {
        const bool stays = flow.kept + flow.outputs > 0;
        const std::string key = rows_.key(0, flowRows, ~seq.value);
        stays ? rows_.put(key, rowOf(flow)) : rows_.erase(key);
        const std::string listed = rows_.key(0, unfinishedFlows, ~seq.value);
        stays&& flow.state() <= FlowState::Failed ? rows_.put(listed, {}) : rows_.erase(listed);
        if (flow.hasEnded())
            ended.push_back(seq);
        if (!stays)
            rows_.erase(rows_.key(0, flowNotes, seq.value));
    }
    return ended;
}

} // namespace dsmsg::queues
