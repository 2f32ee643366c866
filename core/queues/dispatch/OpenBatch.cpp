// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/OpenBatch.h"

#include <algorithm>

#include "core/messaging/Allowance.h"
#include "core/queues/QueueRights.h"

namespace dsmsg::queues {

OpenBatch::OpenBatch(const StateView& machine, QueueState& queues, messaging::MessageReader& reader,
                     const AnswerBudget& budget, RunningLeases& leases, RemovalGuard& guard)
    : machine_(machine)
    , queues_(queues)
    , reader_(reader)
    , budget_(budget)
    , leases_(leases)
    , guard_(guard)
{
    for (const auto& [name, head] : queues_.ledger().all()) {
        const TrackedQueue& queue = queues_.track(name);
        if (!queue.current || queue.count(JobStatus::Leased) > 0)
            unadopted_.insert(name);
    }
}

void OpenBatch::begin(const QueueTime& time, LogIndex previous)
{
    time_ = time;
    if (machine_.applied().index >= previous)
        previous_.clear();
}

Decision& OpenBatch::decision(const std::string& queue)
{
    const auto [entry, isNew] = decisions_.try_emplace(queue);
    Decision& decision = entry->second;
    if (!isNew)
        return decision;
    const QueueHead* head = queues_.ledger().find(queue);
    decision.change.queue = queue;
    decision.head = head;
    decision.leases = head != nullptr ? head->leases : 0;
    if (const auto previous = previous_.find(queue); previous != previous_.end()) {
        decision.previous = &previous->second;
        decision.leases = std::max(decision.leases, previous->second.leases);
    }
    return decision;
}

Result<bool> OpenBatch::prepare(Decision& decision)
{
    if (decision.tracked == nullptr) {
        decision.tracked = &queues_.track(decision.queue());
        // A queue with a backlog must leave part of the work budget to the others.
        const std::size_t slice = queues_.limits().slice;
        const std::size_t given = std::max(slice - std::min(slice, used_.work), slice / 32 + 1);
        std::size_t left = given;
        if (auto advanced = queues_.advance(*decision.tracked, reader_, time_.stamp, left); !advanced)
            return advanced.error();
        used_.work += given - left;
    }
    const TrackedQueue& queue = *decision.tracked;
    if (queue.rechecked || (decision.head != nullptr && !queue.covers(decision.head->reach)))
        return false;
    if (unadopted_.erase(queue.name) > 0) {
        JobIndex::Place place;
        while (const auto seq = queues_.index().next(queue, JobStatus::Leased, place)) {
            if (const auto job = jobOf(decision, *seq))
                leases_.note(queue.name, *job);
        }
        leases_.begin(time_.now);
    }
    return true;
}

Result<void> OpenBatch::adoptLeases()
{
    while (!unadopted_.empty() && hasTime()) {
        const auto prepared = prepare(decision(std::string(*unadopted_.begin())));
        if (!prepared)
            return prepared.error();
        if (!*prepared)
            break;
    }
    return {};
}

std::optional<Job> OpenBatch::jobOf(const Decision& decision, Seq seq) const
{
    return decision.head != nullptr ? queues_.ledger().job(*decision.head, seq) : std::nullopt;
}

void OpenBatch::record(Decision& decision, Job job)
{
    ++used_.changes;
    used_.noteBytes += job.note.size();
    decision.touched.insert(job.seq);
    decision.change.jobs.push_back(std::move(job));
}

void OpenBatch::drop(Decision& decision, Seq seq)
{
    decision.change.dropped.push_back(seq);
    decision.touched.insert(seq);
    ++used_.changes;
}

/// The job may precede a ready one of its key, so nothing is handed out until this is applied.
void OpenBatch::revive(Decision& decision, Job job, UnixTime at)
{
    job.state = JobState::Waiting;
    job.attempts = 0;
    job.at = at;
    decision.isExclusive = true;
    record(decision, std::move(job));
}

void OpenBatch::reopen(Decision& decision, const messaging::StoredMessage& stored, UnixTime at)
{
    messaging::Message& message =
        decision.change.reopened
            .emplace_back(
                messaging::Reopening{stored.seq, stored.message, messaging::carriedBytes(stored.message)})
            .message;
    message.payload.clear();
    message.headers.clear();
    used_.noteBytes += messaging::contentBytes(message);
    // The job counts as handed out, so that RemovalGuard keeps its message until this is applied.
    ++decision.handedOut;
    revive(decision, {.seq = stored.seq, .lease = ++decision.leases, .note = {}}, at);
}

void OpenBatch::setRule(Decision& decision, std::optional<QueueRule> rule)
{
    if (rule)
        used_.noteBytes += rule->variableBytes();
    decision.isExclusive = true;
    decision.operations.emplace_back(messaging::SetQueue{decision.queue(), std::move(rule)});
}

bool OpenBatch::hasRoom() const
{
    // Jobs in flight to workers free their memory soon. The first job of a batch always fits.
    const bool fits =
        used_.messageBytes == 0 || used_.messageBytes + budget_.held() < AnswerBudget::bytesMax / 2;
    return used_.changes < messaging::changesMax && used_.noteBytes < noteBytesMax && fits;
}

std::optional<Error> OpenBatch::whyNotCreate(const std::string& queue) const
{
    const JobLedger& ledger = queues_.ledger();
    if (ledger.find(queue) != nullptr)
        return std::nullopt;
    const QueueTraits& traits = traitsOf(queue);
    messaging::NamedThings queues{
        traits.plural,
        {ledger.all().size() + previous_.size() + decisions_.size(), messaging::queuesMax},
        messaging::countingIn(ledger.all())};
    if (!queues.stock.isScarce() && (!principal_ || principal_->limits.queues == 0))
        return std::nullopt;

    std::set<std::string_view> arriving;
    for (const auto* batch : {&previous_, &decisions_}) {
        for (const auto& [name, decision] : *batch) {
            if (name != queue && ledger.find(name) == nullptr)
                arriving.insert(name);
        }
    }
    queues.stock.used = ledger.all().size() + arriving.size();
    if (principal_) {
        const auto isOwn = [this](std::string_view name) { return isOwnQueue(*principal_, name); };
        queues.pending = static_cast<std::size_t>(std::ranges::count_if(arriving, isOwn));
        // Clients repeat a request after OverLimit, as a worker should. But a person awaits this answer.
        if (auto why = messaging::beyondAllowance(*principal_, queues))
            return traits.origin == QueueTraits::Origin::Request ? Error{Error::Kind::Forbidden, why->text}
                                                                 : why;
    }
    if (queues.stock.free() > 0)
        return std::nullopt;
    return Error{Error::Kind::LimitReached, "The cluster knows " + std::to_string(messaging::queuesMax) +
                                                " queues and takes no more. Forget those that nobody uses "
                                                "(dsmsg queue NAME --forget)."};
}

/// Moves the position up to the first message that no operation has touched, so that the ledger needs no
/// marks.
void OpenBatch::movePosition(Decision& decision)
{
    const TrackedQueue& queue = queues_.track(decision.queue());
    Seq through = decision.through();
    for (std::size_t left = decision.touched.size() + queues_.limits().slice / 8; left > 0; --left) {
        const auto next = queues_.index().jobAfter(queue, through);
        if (!next) {
            through = std::max(through, queue.current ? machine_.applied().lastSeq : queue.indexed);
            break;
        }
        const bool passes = next->recorded || decision.isTouched(next->seq);
        through = passes ? next->seq : next->seq.previous();
        if (!passes)
            break;
    }
    decision.change.through = through;
}

void OpenBatch::finish(DecidedBatch& decided)
{
    guard_.dropApplied(queues_.ledger());
    for (auto& [name, decision] : decisions_) {
        decided.isExclusive = decided.isExclusive || decision.isExclusive;
        decided.handedOut += decision.handedOut;
        std::ranges::move(std::exchange(decision.operations, {}), std::back_inserter(decided.operations));
        if (!decision.touched.empty() &&
            (decision.head == nullptr || ledger().withLines(*decision.head) == nullptr))
            movePosition(decision);
        decision.pickers.clear();
        decision.head = nullptr;
        decision.previous = nullptr;
        decision.tracked = nullptr;
        if (decision.change.empty() && !decision.creates)
            continue;
        if (decision.handedOut > 0)
            guard_.handsOut(decision.change, decision.leases);
        JobChange kept{name, decision.change.through, false, {}, {}, {}};
        decided.operations.emplace_back(std::exchange(decision.change, std::move(kept)));
    }
    if (!decided.operations.empty())
        previous_ = std::move(decisions_);
    decided.ranDry = used_.ranDry;
    decisions_.clear();
    used_ = {};
}

void OpenBatch::takeBack()
{
    for (const auto& [name, decision] : previous_) {
        if (decision.handedOut > 0)
            guard_.takeBack(name, decision.leases);
    }
}

} // namespace dsmsg::queues
