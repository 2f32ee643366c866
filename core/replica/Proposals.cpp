// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Proposals.h"

#include <algorithm>

#include "core/base/Assert.h"
#include "core/messaging/Repeats.h"
#include "core/replica/Stamping.h"

namespace dsmsg::replica {

namespace {

constexpr std::size_t latencySamples = 1000;
constexpr const char* noQuorum = "replication quorum not achieved";

std::size_t sizeOf(const messaging::Message& m)
{
    constexpr std::size_t framing = 80;
    return framing + messaging::contentBytes(m) + m.key.size() + 6 * m.headers.size();
}

/// The answer to a duplicate. The front refuses one that differs, unless its sender keeps the first.
SendResult compared(const messaging::Fingerprint& first, const messaging::Fingerprint& repeat,
                    Accepted accepted)
{
    const messaging::Difference difference = differenceOf(first, repeat);
    if (difference == messaging::Difference::Recipient)
        return Denied{Denied::Cause::Conflict, idBelongsToAnother(accepted.message.msgId, difference)};
    accepted.differs = !accepted.yielded && difference == messaging::Difference::Content;
    return accepted;
}

/// The same after the first copy is stored. `accepted` holds the duplicate's id, and the fields that do not
/// come from the first copy.
SendResult repeated(const messaging::StoredMessage& first, const messaging::Fingerprint& repeat,
                    Accepted accepted)
{
    std::string msgId = std::exchange(accepted.message, Echo::of(first.message)).msgId;
    if (!accepted.yielded || first.expired)
        accepted.message.msgId = std::move(msgId);
    accepted.receipt.term = first.term;
    accepted.receipt.index = first.index;
    accepted.expired = first.expired;
    return compared(fingerprintOf(first, repeat), repeat, std::move(accepted));
}

Unavailable fateUnknown()
{
    return {Unavailable::Fate::Unknown, noQuorum, false, {}, {}};
}

} // namespace

void Proposals::add(Submission&& submission, AckLevel level, Instant now, UnixTime receiveTs,
                    const messaging::Correction& correction)
{
    const Waiter waiter{submission.token,
                        level,
                        now,
                        false,
                        submission.draft.fromJob,
                        messaging::handlingMark(submission.draft)};
    queue_.push_back({messageOf(std::move(submission.draft), receiveTs, correction), waiter});
    ++open_;
}

bool Proposals::wantsBatch() const
{
    if (queue_.empty())
        return false;
    // What the leader alone has acknowledged waits for nobody; the core's bound on uncommitted bytes limits
    // it.
    std::size_t awaited = 0;
    std::size_t bytes = 0;
    for (const Entry& entry : pipeline_) {
        if (!entry.committed && entry.unanswered > 0) {
            ++awaited;
            bytes += entry.bytes;
        }
    }
    return awaited < limits_.entriesInFlightMax || (bytes < limits_.bytesInFlightMax && fillsAnEntry());
}

/// Whether the waiting messages fill an entry. For speed only the first count, so small ones never do.
bool Proposals::fillsAnEntry() const
{
    constexpr std::size_t lookedAtMax = 128;
    std::size_t bytes = 0;
    for (std::size_t i = 0; i < std::min(queue_.size(), lookedAtMax) && bytes <= limits_.batchBytesMax; ++i)
        bytes += sizeOf(queue_[i].message);
    return bytes > limits_.batchBytesMax;
}

Proposals::Batch Proposals::takeBatch()
{
    Batch batch;
    Entry entry;
    if (!queue_.empty())
        batch.since = queue_.front().waiter.since;
    const std::size_t most = std::min(queue_.size(), limits_.batchMessagesMax);
    entry.waiters.reserve(most);
    entry.messages.reserve(most);
    batch.messages.reserve(most);
    std::size_t bytes = 0;
    while (!queue_.empty() && entry.waiters.size() < limits_.batchMessagesMax) {
        bytes += sizeOf(queue_.front().message);
        if (!entry.waiters.empty() && bytes > limits_.batchBytesMax)
            break;
        entry.bytes = bytes;
        Queued& queued = queue_.front();
        entry.waiters.push_back(queued.waiter);
        batch.highest = std::max(batch.highest, queued.waiter.level);
        if (!queued.waiter.fromJob)
            batch.cost = raft::Cost::Grows;
        batch.isForeseeable = batch.isForeseeable && !(queued.message.job && queued.message.job->yields());
        entry.messages.push_back(Echo::of(queued.message));
        batch.messages.push_back(std::move(queued.message));
        queue_.pop_front();
    }
    entry.unanswered = entry.waiters.size();
    pipeline_.push_back(std::move(entry));
    return batch;
}

void Proposals::admitted(std::vector<Foreseen> foreseen, const std::vector<messaging::Message>& messages)
{
    for (std::size_t i = 0; i < foreseen.size(); ++i)
        foreseen[i].marks = messaging::marksOf(messages[i]);
    const auto entry = std::ranges::find_if(pipeline_, [](const Entry& e) { return !e.foreseen && !e.at; });
    DSMSG_ASSERT(entry != pipeline_.end() && foreseen.size() == entry->messages.size(),
                 "an admission answers no batch");
    entry->foreseen = std::move(foreseen);
}

void Proposals::proposed(raft::Proposed at)
{
    const auto entry = std::ranges::find_if(pipeline_, [](const Entry& e) { return !e.at; });
    DSMSG_ASSERT(entry != pipeline_.end(), "a proposal answers no batch");
    entry->at = at;
}

void Proposals::refused(const Unavailable& why)
{
    const auto entry = std::ranges::find_if(pipeline_, [](const Entry& e) { return !e.at; });
    DSMSG_ASSERT(entry != pipeline_.end(), "a refusal answers no batch");
    for (Waiter& waiter : entry->waiters) {
        if (!waiter.answered) // it may have expired meanwhile
            answer(waiter, why);
    }
    pipeline_.erase(entry);
}

void Proposals::applied(const std::vector<messaging::AppliedEntry>& entries)
{
    if (!entries.empty()) {
        while (!foreseen_.empty() && foreseen_.front().at->index <= entries.back().index)
            foreseen_.pop_front();
    }
    // Both lists ascend by index; entries of other leaders and no-ops are simply not in the pipeline.
    auto open = pipeline_.begin();
    for (const messaging::AppliedEntry& done : entries) {
        while (open != pipeline_.end() && open->at && open->at->index < done.index)
            ++open;
        if (open == pipeline_.end() || !open->at)
            return;
        if (open->at->index == done.index && open->at->term == done.term)
            open->result = done.messages;
    }
}

std::vector<Seq> Proposals::takeLookups()
{
    return std::exchange(lookups_, {});
}

void Proposals::lookedUp(Seq seq, const std::optional<messaging::StoredMessage>& first)
{
    const auto found = awaitingFirst_.find(seq);
    if (found == awaitingFirst_.end())
        return;
    for (AwaitingFirst& waiting : found->second) {
        if (!first) { // without it, the message may be another one
            answer(waiting.waiter, fateUnknown());
            continue;
        }
        if (first->isForgotten()) { // the original recipient is no longer known
            answer(
                waiting.waiter,
                Unavailable{Unavailable::Fate::Rejected,
                            "the id has just been forgotten; if you resend the message, it is stored as new",
                            false,
                            {},
                            {}});
            continue;
        }
        Accepted accepted;
        accepted.seq = seq;
        accepted.committed = true;
        accepted.duplicate = true;
        accepted.yielded = waiting.yielded;
        accepted.leaderUrl = waiting.leaderUrl;
        accepted.message.msgId = waiting.msgId;
        accepted.receipt.durableOn = waiting.holders;
        answer(waiting.waiter,
               repeated(*first, {waiting.marks, waiting.waiter.handling}, std::move(accepted)));
    }
    awaitingFirst_.erase(found);
}

void Proposals::settle(const Facts& facts, Instant now)
{
    for (Entry& entry : pipeline_) {
        if (!entry.at)
            break;
        entry.committed = entry.at->index <= facts.commit;
        settleEntry(entry, facts, now);
    }
    dropAnswered();
}

void Proposals::settleEntry(Entry& entry, const Facts& facts, Instant now)
{
    const LogIndex index = entry.at->index;
    const bool onLeader = facts.maySkipQuorum && entry.foreseen && index <= facts.ownDurable;
    const bool onQuorum = entry.result && index <= facts.durableOn(facts.quorum);
    if (entry.unanswered == 0 || (!onLeader && !onQuorum))
        return;
    const bool onAll = entry.result && index <= facts.durableOn(facts.voters);
    const Holders holders = facts.holders(index);
    if (outcomes_.empty())
        outcomes_.reserve(entry.unanswered);
    for (std::size_t i = 0; i < entry.waiters.size(); ++i) {
        const Waiter& waiter = entry.waiters[i];
        if (waiter.answered)
            continue;
        const bool enough = waiter.level == AckLevel::All ? onAll : onQuorum;
        if (enough)
            answerApplied(entry, i, facts, holders, now);
        else if (waiter.level == AckLevel::Leader && onLeader)
            answerForeseen(entry, i, facts, holders, now);
    }
}

void Proposals::answerApplied(Entry& entry, std::size_t position, const Facts& facts, const Holders& holders,
                              Instant now)
{
    Waiter& waiter = entry.waiters[position];
    const messaging::AppliedMessage& result = (*entry.result)[position];
    recordLatency(now - waiter.since);
    if (result.duplicate) {
        return awaitFirst(entry, position, result, facts, holders);
    }
    --entry.unanswered;
    answer(waiter, Accepted{.seq = result.seq,
                            .message = std::move(entry.messages[position]),
                            .committed = true,
                            .receipt = {entry.at->term, entry.at->index, holders},
                            .leaderUrl = facts.leaderUrl});
}

/// Defers the answer to a duplicate until its first copy, which the answer describes, is read from the store.
void Proposals::awaitFirst(Entry& entry, std::size_t position, const messaging::AppliedMessage& repeat,
                           const Facts& facts, const Holders& holders)
{
    Waiter& waiter = entry.waiters[position];
    auto& waiting = awaitingFirst_[repeat.seq];
    if (waiting.empty())
        lookups_.push_back(repeat.seq);
    waiting.push_back(
        {waiter, entry.messages[position].msgId, repeat.marks, facts.leaderUrl, holders, repeat.yielded});
    waiter.answered = true;
    --entry.unanswered;
}

std::pair<const Proposals::Entry*, std::size_t> Proposals::firstCopy(Seq seq) const
{
    for (const std::deque<Entry>* entries : {&pipeline_, &foreseen_}) {
        for (const Entry& entry : *entries) {
            const std::size_t count =
                entry.at && entry.foreseen && !entry.result ? entry.foreseen->size() : 0;
            for (std::size_t i = 0; i < count; ++i) {
                const Foreseen& one = (*entry.foreseen)[i];
                if (one.seq == seq && !one.duplicate)
                    return {&entry, i};
            }
        }
    }
    return {};
}

void Proposals::answerForeseen(Entry& entry, std::size_t position, const Facts& facts, const Holders& holders,
                               Instant now)
{
    Waiter& waiter = entry.waiters[position];
    const Foreseen& foreseen = (*entry.foreseen)[position];
    const bool inFlight = foreseen.duplicate && !foreseen.first;
    const auto [home, place] =
        inFlight ? firstCopy(foreseen.seq) : std::pair<const Entry*, std::size_t>(&entry, position);
    if (home == nullptr) {
        recordLatency(now - waiter.since);
        return awaitFirst(entry, position, {foreseen.seq, true, foreseen.marks}, facts, holders);
    }
    Accepted accepted;
    accepted.seq = foreseen.seq;
    accepted.duplicate = foreseen.duplicate;
    accepted.committed = foreseen.first.has_value() || home->at->index <= facts.commit;
    accepted.message = home->messages[place];
    accepted.receipt = {home->at->term, home->at->index, {}};
    const LogIndex firstIndex = foreseen.first ? foreseen.first->index : home->at->index;
    accepted.receipt.durableOn = foreseen.duplicate ? facts.holders(firstIndex) : holders;
    accepted.leaderUrl = facts.leaderUrl;
    recordLatency(now - waiter.since);
    --entry.unanswered;
    const messaging::Fingerprint own{foreseen.marks, waiter.handling};
    if (foreseen.first)
        return answer(waiter, repeated(*foreseen.first, own, std::move(accepted)));
    const messaging::Fingerprint first{(*home->foreseen)[place].marks, home->waiters[place].handling};
    answer(waiter, compared(first, own, std::move(accepted)));
}

void Proposals::expire(const Facts& facts, Instant now)
{
    const auto late = [&](const Waiter& waiter) { return now - waiter.since >= limits_.writeTimeout; };
    while (!queue_.empty() && late(queue_.front().waiter)) {
        answer(queue_.front().waiter, Unavailable{Unavailable::Fate::Rejected,
                                                  "the leader is overloaded; the message was not "
                                                  "accepted",
                                                  false,
                                                  {},
                                                  {}});
        queue_.pop_front();
    }
    for (Entry& entry : pipeline_) {
        for (std::size_t i = 0; i < entry.waiters.size(); ++i) {
            if (!entry.waiters[i].answered && late(entry.waiters[i]))
                giveUp(entry, i, facts);
        }
    }
    expireLookups(now);
    dropAnswered();
}

void Proposals::expireLookups(Instant now)
{
    // Happens only when the store does not answer any more. The first copy may be another message.
    for (auto& [seq, waiting] : awaitingFirst_) {
        std::erase_if(waiting, [&](AwaitingFirst& one) {
            if (now - one.waiter.since < limits_.writeTimeout)
                return false;
            answer(one.waiter, fateUnknown());
            return true;
        });
    }
    std::erase_if(awaitingFirst_, [](const auto& lookup) { return lookup.second.empty(); });
}

void Proposals::giveUp(Entry& entry, std::size_t position, const Facts& facts)
{
    Unavailable verdict = fateUnknown();
    if (entry.result && !(*entry.result)[position].duplicate) { // the first copy may be another message
        verdict.fate = Unavailable::Fate::Committed;
        verdict.seq = (*entry.result)[position].seq;
        verdict.receipt = Receipt{entry.at->term, entry.at->index, facts.holders(entry.at->index)};
    }
    --entry.unanswered;
    answer(entry.waiters[position], std::move(verdict));
}

void Proposals::leadershipLost(const std::string& why, bool passing)
{
    Unavailable unknown = fateUnknown();
    unknown.passing = passing;
    Unavailable rejected;
    rejected.reason = why;
    rejected.passing = passing;
    for (Entry& entry : pipeline_) {
        for (Waiter& waiter : entry.waiters) {
            if (!waiter.answered)
                answer(waiter, entry.at ? unknown : rejected);
        }
    }
    for (Queued& queued : queue_)
        answer(queued.waiter, rejected);
    pipeline_.clear();
    foreseen_.clear();
    queue_.clear();
}

void Proposals::answer(Waiter& waiter, SendResult&& result)
{
    waiter.answered = true;
    --open_;
    count(result);
    outcomes_.push_back({waiter.token, std::move(result)});
}

void Proposals::count(const SendResult& result)
{
    if (const auto* accepted = std::get_if<Accepted>(&result)) {
        ++counts_.accepted;
        counts_.duplicates += accepted->duplicate ? 1 : 0;
        return;
    }
    if (std::holds_alternative<Denied>(result)) {
        ++counts_.rejected;
        return;
    }
    const auto* unavailable = std::get_if<Unavailable>(&result);
    DSMSG_ASSERT(unavailable != nullptr, "who leads redirects nobody");
    switch (unavailable->fate) {
    case Unavailable::Fate::Rejected:
        ++counts_.rejected;
        break;
    case Unavailable::Fate::Unknown:
        ++counts_.unknown;
        break;
    case Unavailable::Fate::Committed:
        ++counts_.committed;
        break;
    }
}

void Proposals::dropAnswered()
{
    // Nobody asks for an answered entry any more, committed or not; one that is not proposed yet still has
    // its admission or proposal to come.
    while (!pipeline_.empty() && pipeline_.front().unanswered == 0 && pipeline_.front().at) {
        if (pipeline_.front().foreseen && !pipeline_.front().result)
            foreseen_.push_back(std::move(pipeline_.front()));
        pipeline_.pop_front();
    }
}

std::vector<Outcome> Proposals::takeOutcomes()
{
    return std::exchange(outcomes_, {});
}

std::optional<Instant> Proposals::oldestSince() const
{
    for (const Entry& entry : pipeline_) {
        for (const Waiter& waiter : entry.waiters) {
            if (!waiter.answered)
                return waiter.since;
        }
    }
    if (!queue_.empty())
        return queue_.front().waiter.since;
    return std::nullopt;
}

LogIndex Proposals::oldestIndex() const
{
    const auto entry = std::ranges::find_if(pipeline_, [](const Entry& e) { return e.unanswered > 0; });
    return entry != pipeline_.end() && entry->at ? entry->at->index : LogIndex{};
}

void Proposals::countStored(const messaging::AppliedEntry& entry, Duration took)
{
    for (const messaging::AppliedMessage& message : entry.messages) {
        ++counts_.accepted;
        counts_.duplicates += message.duplicate ? 1U : 0U;
        recordLatency(took);
    }
}

void Proposals::recordLatency(Duration latency)
{
    latencies_.push_back(latency);
    latencySum_ += latency;
    allLatencies_.record(latency);
    if (latencies_.size() > latencySamples) {
        latencySum_ -= latencies_.front();
        latencies_.pop_front();
    }
}

Duration Proposals::averageLatency() const
{
    if (latencies_.empty())
        return Duration::zero();
    return latencySum_ / static_cast<Duration::rep>(latencies_.size());
}

} // namespace dsmsg::replica
