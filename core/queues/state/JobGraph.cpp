// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/state/JobGraph.h"

namespace dsmsg::queues {

namespace {

// The lists, with their keys and values. A queue is named by its hash.
constexpr char successorRows = 'J';    // seq: Successor
constexpr char predecessorRows = 'K';  // seq: Predecessor
constexpr char linksBackwards = 'L';   // successor, place: predecessor
constexpr char linksForwards = 'M';    // predecessor, successor: what the successor has counted; see rowOf()
constexpr char untoldList = 'N';       // predecessor: the successors up to this seq know its state
constexpr char retractionList = '0';   // predecessor, if it is untold and was done
constexpr char unsettledByQueue = 'P'; // queue, predecessor
constexpr char purgeList = 'Q';        // queue: the seq up to which it was purged

bool isUnsuccessful(LinkState state)
{
    return state > LinkState::Done;
}

bool isUnsettled(LinkState state)
{
    return state == LinkState::Open || state == LinkState::Dead;
}

LinkState stateOf(const Job& record)
{
    if (record.state == JobState::Cancelled)
        return record.failed ? LinkState::Failed : LinkState::Cancelled;
    return record.state == JobState::Dead ? LinkState::Dead : LinkState::Open;
}

constexpr int linkStateBits = 8;

/// `releases`: see Successor.
std::string rowOf(LinkState state, std::uint64_t releases = 0)
{
    return withSeq({}, Seq(releases << linkStateBits | static_cast<std::uint64_t>(state)));
}

} // namespace

void JobGraph::load()
{
    wasUsed_ = rows_.first(rows_.key(0, successorRows)) || rows_.first(rows_.key(0, purgeList));
    settledThrough_.clear();
}

bool JobGraph::hasNews() const
{
    return wasUsed_ && (rows_.first(rows_.key(0, untoldList)) || rows_.first(rows_.key(0, purgeList)));
}

bool JobGraph::isRetracting() const
{
    return wasUsed_ && rows_.first(rows_.key(0, retractionList));
}

std::string JobGraph::listOfQueue(char list, std::string_view queue) const
{
    return rows_.key(0, list, messaging::hashOf(queue));
}

std::optional<Successor> JobGraph::successor(Seq seq) const
{
    const auto value = wasUsed_ ? rows_.find(rows_.key(0, successorRows, seq.value)) : std::nullopt;
    if (!value)
        return std::nullopt;
    CborReader reader(*value);
    Successor job{seq};
    for (std::string* text : {&job.id, &job.recipient, &job.queue})
        *text = reader.bytes();
    job.afterFailure = static_cast<Successor::AfterFailure>(reader.unsignedInteger());
    for (std::uint64_t* number : {&job.total, &job.open, &job.unsuccessful, &job.culprit.value})
        *number = reader.unsignedInteger();
    job.freed = UnixTime(messaging::readDuration(reader, messaging::timeMax));
    if (!reader.finished()) {
        job.forgiven = reader.unsignedInteger();
        job.releases = reader.unsignedInteger();
    }
    if (!reader.finished())
        rows_.damaged();
    return job;
}

void JobGraph::put(const Successor& job)
{
    CborWriter writer;
    for (const std::string* text : {&job.id, &job.recipient, &job.queue})
        writer.bytes(*text);
    for (const std::uint64_t number : {static_cast<std::uint64_t>(job.afterFailure), job.total, job.open,
                                       job.unsuccessful, job.culprit.value})
        writer.unsignedInteger(number);
    writer.integer(job.freed.time_since_epoch().count());
    if (job.releases > 0) {
        writer.unsignedInteger(job.forgiven);
        writer.unsignedInteger(job.releases);
    }
    rows_.put(rows_.key(0, successorRows, job.seq.value), writer.buffer());
    wasUsed_ = true;
}

std::optional<Predecessor> JobGraph::predecessor(Seq seq) const
{
    const auto value = wasUsed_ ? rows_.find(rows_.key(0, predecessorRows, seq.value)) : std::nullopt;
    if (!value)
        return std::nullopt;
    CborReader reader(*value);
    const std::uint64_t state = reader.unsignedInteger();
    Predecessor job{static_cast<LinkState>(state), std::string(reader.bytes()), std::string(reader.bytes()),
                    reader.boolean()};
    if (reader.finished() && state <= static_cast<std::uint64_t>(LinkState::Removed))
        return job;
    rows_.damaged();
    return std::nullopt;
}

void JobGraph::put(Seq seq, const Predecessor& job)
{
    CborWriter writer;
    writer.unsignedInteger(static_cast<std::uint64_t>(job.state));
    writer.bytes(job.queue);
    writer.bytes(job.id);
    writer.boolean(job.isRemoved);
    rows_.put(rows_.key(0, predecessorRows, seq.value), writer.buffer());
    const std::string listed = withSeq(listOfQueue(unsettledByQueue, job.queue), seq);
    isUnsettled(job.state) ? rows_.put(listed, {}) : rows_.erase(listed);
}

Seq JobGraph::predecessorAt(Seq successor, std::uint64_t place) const
{
    const auto value = rows_.find(withSeq(rows_.key(0, linksBackwards, successor.value), Seq(place)));
    return Seq(messaging::numberIn(value.value_or("")));
}

std::optional<Seq> JobGraph::successorAfter(Seq predecessor, Seq after) const
{
    return wasUsed_ ? rows_.seqAfter(rows_.key(0, linksForwards, predecessor.value), after) : std::nullopt;
}

std::uint64_t JobGraph::bytesOf(Seq successor) const
{
    constexpr std::uint64_t successorBytes = 64;
    constexpr std::uint64_t linkBytes = 130; // two rows, and often that of the predecessor
    const auto job = this->successor(successor);
    if (!job)
        return 0;
    const std::uint64_t names = job->id.size() + job->queue.size(); // a predecessor's are about as long
    return successorBytes + names + job->recipient.size() + job->total * (linkBytes + names / 2);
}

LinkState JobGraph::stateIn(const std::string& queue, Seq seq) const
{
    const QueueHead* head = ledger_.find(queue);
    if (const auto record = head != nullptr ? ledger_.job(*head, seq) : std::nullopt)
        return stateOf(*record);
    if (head != nullptr ? ledger_.isOpen(*head, seq, {}) : seq > ledger_.removedThrough(queue))
        return LinkState::Open;
    const JobEnd end = ledger_.endOf(queue, seq);
    if (end.job.state == JobState::Cancelled)
        return stateOf(end.job);
    return end.status == JobStatus::Done && end.job.attempts > 0 ? LinkState::Done : LinkState::Purged;
}

std::string JobGraph::whyHeld(const Successor& job) const
{
    const Predecessor culprit = predecessor(job.culprit).value_or(Predecessor());
    if (!isUnsuccessful(culprit.state)) // it was revived, and an earlier one was not
        return "a predecessor has ended without success";
    const char* const verb = culprit.state == LinkState::Dead     ? "\" is "
                             : culprit.state == LinkState::Failed ? "\" has "
                                                                  : "\" was ";
    return "its predecessor \"" + culprit.id + "\" in the queue \"" + culprit.queue + verb +
           nameOf(culprit.state);
}

std::string JobGraph::neededBy(Seq predecessor) const
{
    constexpr int looksMax = 64;
    const auto known = settledThrough_.find(predecessor);
    Seq after = known != settledThrough_.end() ? known->second : Seq();
    for (int looks = 0; const auto seq = successorAfter(predecessor, after);) {
        after = *seq;
        const std::string queue = successor(*seq).value_or(Successor()).queue;
        if (isUnsettled(stateIn(queue, *seq)))
            return queue;
        if (++looks % looksMax == 0)
            settledThrough_[predecessor] = *seq;
        if (looks == looksMax * looksMax) // a later call goes on
            return queue;
    }
    return {};
}

void JobGraph::link(Successor& job, std::uint64_t place, Seq seq, const std::string& queue,
                    std::string_view id)
{
    wasUsed_ = true;
    rows_.put(withSeq(rows_.key(0, linksBackwards, job.seq.value), Seq(place)), withSeq({}, seq));
    const std::string forwards = withSeq(rows_.key(0, linksForwards, seq.value), job.seq);
    if (rows_.find(forwards))
        return;
    rows_.put(forwards, rowOf(LinkState::Open));
    ++job.total;
    ++job.open;
    auto known = predecessor(seq);
    if (!known)
        put(seq, known.emplace(Predecessor{queue.empty() ? LinkState::Removed : stateIn(queue, seq), queue,
                                           std::string(id)}));
    // No successor has a higher seq, so a note that is there already will reach this one.
    if (const std::string note = rows_.key(0, untoldList, seq.value);
        known->state != LinkState::Open && !rows_.find(note))
        rows_.put(note, withSeq({}, job.seq.previous()));
}

void JobGraph::reopened(const std::string& queue, Seq seq)
{
    auto job = predecessor(seq);
    if (!job || job->queue != queue || job->state != LinkState::Done)
        return;
    job->state = LinkState::Open;
    put(seq, *job);
    rows_.put(rows_.key(0, untoldList, seq.value), withSeq({}, Seq()));
    rows_.put(rows_.key(0, retractionList, seq.value), {});
}

/// A predecessor that is done stays so for its successors until reopened(), also through its removal.
void JobGraph::setState(Seq seq, Predecessor job, LinkState state)
{
    if (job.state == LinkState::Done || job.state == LinkState::Removed ||
        std::exchange(job.state, state) == state)
        return;
    put(seq, job);
    rows_.put(rows_.key(0, untoldList, seq.value), withSeq({}, Seq()));
}

void JobGraph::follow(const JobChange& change)
{
    if (change.anew)
        purged(change.queue, change.through);
    const QueueHead& head = *ledger_.find(change.queue);
    // The ledger skips a job that has ended since the leader decided, so its record counts, not the change.
    const auto follow = [&](Seq seq, std::optional<LinkState> withoutRecord) {
        auto job = predecessor(seq);
        if (!job || job->queue != change.queue)
            return;
        const auto record = ledger_.job(head, seq);
        if (const auto state = record ? stateOf(*record) : withoutRecord)
            setState(seq, std::move(*job), *state);
    };
    for (const Seq seq : change.settled)
        follow(seq, LinkState::Done);
    for (const Seq seq : change.dropped)
        follow(seq, LinkState::Purged);
    for (const Job& job : change.jobs)
        follow(job.seq, std::nullopt);
}

void JobGraph::purged(const std::string& queue, Seq through)
{
    if (const auto last = wasUsed_ ? rows_.seqBefore(listOfQueue(unsettledByQueue, queue), {}) : std::nullopt)
        rows_.put(listOfQueue(purgeList, queue), withSeq({}, std::min(through, *last)));
}

void JobGraph::unlink(Seq predecessor, Seq successor)
{
    rows_.erase(withSeq(rows_.key(0, linksForwards, predecessor.value), successor));
    const auto job = successorAfter(predecessor, {}) ? std::nullopt : this->predecessor(predecessor);
    if (!job)
        return;
    rows_.erase(withSeq(listOfQueue(unsettledByQueue, job->queue), predecessor));
    for (const char list : {predecessorRows, untoldList, retractionList})
        rows_.erase(rows_.key(0, list, predecessor.value));
    settledThrough_.erase(predecessor);
}

void JobGraph::removed(Seq seq)
{
    if (auto job = predecessor(seq); job && job->state == LinkState::Done) {
        job->isRemoved = true;
        put(seq, *job);
    } else if (job) {
        setState(seq, std::move(*job), LinkState::Removed);
    }
    if (!successor(seq))
        return;
    rows_.erase(rows_.key(0, successorRows, seq.value));
    while (const auto row = rows_.first(rows_.key(0, linksBackwards, seq.value))) {
        const Seq linked(messaging::numberIn(row->value));
        rows_.erase(std::string(row->key));
        unlink(linked, seq);
    }
}

/// `key`: the row of the purge.
void JobGraph::stepThroughPurge(const std::string& key, Seq through)
{
    const auto seq = rows_.seqAfter(rows_.key(0, unsettledByQueue, messaging::lastNumberIn(key)), {});
    auto job = seq && *seq <= through ? predecessor(*seq) : std::nullopt;
    job ? setState(*seq, std::move(*job), LinkState::Purged) : rows_.erase(key);
}

std::optional<JobGraph::Told> JobGraph::step(UnixTime now)
{
    const auto note = rows_.first(rows_.key(0, untoldList));
    if (!note) {
        if (const auto purge = rows_.first(rows_.key(0, purgeList)))
            stepThroughPurge(std::string(purge->key), Seq(messaging::numberIn(purge->value)));
        return std::nullopt;
    }
    const Seq from(messaging::lastNumberIn(note->key));
    const auto seq = successorAfter(from, Seq(messaging::numberIn(note->value)));
    const std::string noteKey = rows_.key(0, untoldList, from.value);
    const bool hasMore = seq && successorAfter(from, *seq);
    hasMore ? rows_.put(noteKey, withSeq({}, *seq)) : rows_.erase(noteKey);
    if (!hasMore)
        rows_.erase(rows_.key(0, retractionList, from.value));
    auto job = seq ? successor(*seq) : std::nullopt;
    if (!job)
        return std::nullopt;

    const std::string link = withSeq(rows_.key(0, linksForwards, from.value), job->seq);
    const std::uint64_t row = messaging::numberIn(rows_.find(link).value_or(""));
    const auto counted = static_cast<LinkState>(row % (1U << linkStateBits));
    const bool wasForgiven = isUnsuccessful(counted) && row >> linkStateBits < job->releases;
    const LinkState state = predecessor(from).value_or(Predecessor()).state;
    if (state == counted)
        return std::nullopt;
    // A forgiven job that is purged or cancelled has not failed anew.
    const bool failsAnew = isUnsuccessful(state) && !wasForgiven;
    rows_.put(link, rowOf(state, failsAnew ? job->releases : 0));
    const std::pair before(job->awaits(), job->isHeld());
    job->open = job->open + (state == LinkState::Open ? 1 : 0) - (counted == LinkState::Open ? 1 : 0);
    job->unsuccessful =
        job->unsuccessful + (isUnsuccessful(state) ? 1 : 0) - (isUnsuccessful(counted) ? 1 : 0);
    job->forgiven -= wasForgiven && !isUnsuccessful(state) ? 1U : 0U;
    if (failsAnew)
        job->culprit = from;
    if (before.first && !job->awaits())
        job->freed = now;
    put(*job);
    return Told{*job, before != std::pair(job->awaits(), job->isHeld()),
                failsAnew && job->afterFailure == Successor::AfterFailure::Cancel};
}

} // namespace dsmsg::queues
