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
    arrivals_.reset();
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
    } else if (arrivals_ && head == nullptr) {
        ++arrivals_->all;
        ++arrivals_->byClaimant[decision.claimant];
    }
    return decision;
}

const Decision* OpenBatch::lastDecision(const std::string& queue) const
{
    for (const auto* batch : {&decisions_, &previous_}) {
        if (const auto found = batch->find(queue); found != batch->end())
            return &found->second;
    }
    return nullptr;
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
    auto job = decision.head != nullptr ? queues_.ledger().job(*decision.head, seq) : std::nullopt;
    if (job && job->state == JobState::Leased && queues_.flows().wasUsed())
        job->stopping = job->stopping || queues_.flows().stopOf(decision.queue(), seq) != Flow::Stop::None;
    return job;
}

bool OpenBatch::holdsPlace(const Decision& decision, Seq seq) const
{
    const auto job = queues_.index().job(queues_.track(decision.queue()), seq);
    const QueueRule& rule = decision.rule();
    if (decision.traits().isPooled() || !job) // a new leader may not have read it yet
        return !decision.traits().isPooled();
    return !job->key.empty() || rule.concurrency != 0 ||
           (!job->group.empty() &&
            queues_.groups().find(decision.queue(), job->group).concurrency.value_or(rule.groupConcurrency) !=
                0);
}

Duration OpenBatch::leaseAllowed(const Decision& decision, Seq seq, UnixTime since) const
{
    const Duration allowed = termsOf(decision, seq).timeAllowed(since, time_.stamp);
    return allowed != Duration::max() && holdsPlace(decision, seq) ? Duration::max() : allowed;
}

void OpenBatch::record(Decision& decision, Job job)
{
    ++used_.changes;
    used_.noteBytes += job.note.size();
    decision.touched.insert(job.seq);
    if (job.state == JobState::Dead || job.state == JobState::Cancelled)
        noteFailure(job.seq);
    decision.change.jobs.push_back(std::move(job));
}

/// Neither this batch nor the next may hand out a job of a flow that fails fast.
void OpenBatch::noteFailure(Seq seq)
{
    const auto flow = queues_.flows().find(queues_.flows().flowOf(seq));
    if (!flow || !flow->failsFast || flow->stop != Flow::Stop::None)
        return;
    used_.failingFlows.insert(flow->seq);
    makeExclusive();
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

/// The ledger changes only open jobs, so one entry reopens the job and cancels it.
void OpenBatch::dismiss(Decision& decision, const messaging::StoredMessage& stored, const Job& failed)
{
    reopen(decision, stored, time_.stamp);
    Job& job = decision.change.jobs.back();
    job.state = JobState::Cancelled;
    job.attempts = failed.attempts;
    job.note = failed.note;
    used_.noteBytes += job.note.size();
}

void OpenBatch::stop(Decision& decision, Job job)
{
    job.stopping = true;
    job.time = std::max(leases_.left(decision.queue(), job, time_.now), Duration::zero());
    record(decision, std::move(job));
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

OpenBatch::Arrivals& OpenBatch::arrivals() const
{
    if (arrivals_)
        return *arrivals_;
    Arrivals& counted = arrivals_.emplace(Arrivals{});
    for (const auto* batch : {&previous_, &decisions_}) {
        for (const auto& [name, decision] : *batch) {
            if (decision.previous == nullptr && ledger().find(name) == nullptr) {
                ++counted.all;
                ++counted.byClaimant[decision.claimant];
            }
        }
    }
    return counted;
}

void OpenBatch::setClaimant(Decision& decision, std::string claimant)
{
    if (arrivals_ && decision.head == nullptr && decision.previous == nullptr) {
        --arrivals_->byClaimant[decision.claimant];
        ++arrivals_->byClaimant[claimant];
    }
    decision.claimant = std::move(claimant);
}

std::optional<Error> OpenBatch::whyNotCreate(const std::string& queue) const
{
    const JobLedger& ledger = queues_.ledger();
    if (ledger.find(queue) != nullptr)
        return std::nullopt;
    const Thing thing = Thing::queue(queue);
    const bool isScarce = messaging::Stock{ledger.all().size() + previous_.size() + decisions_.size(),
                                           queues_.owners().limitOf(thing.kind)}
                              .isScarce();
    if (!isScarce && (!principal_ || principal_->limits.queues == 0))
        return std::nullopt;

    const std::string token = ownerName();
    std::size_t used = ledger.all().size() + arrivals().all;
    std::size_t own = arrivals().byClaimant[token];
    const auto earlier = previous_.find(queue);
    if (const Decision* itself = earlier != previous_.end() ? &earlier->second : lastDecision(queue)) {
        --used;
        own -= itself->claimant == token ? 1U : 0U;
    }
    // Clients repeat a request after OverLimit, as a worker should. But a person awaits an endpoint.
    if (auto why = queues_.owners().refusal(*machine_.access(), token, thing.kind, used, own))
        return traitsOf(queue).origin == QueueTraits::Origin::Request
                   ? Error{Error::Kind::Forbidden, why->text}
                   : why;
    if (used < messaging::queuesMax)
        return std::nullopt;
    return Error{Error::Kind::LimitReached, "The cluster has " + std::to_string(messaging::queuesMax) +
                                                " queues, which is the limit. Remove unused ones (dsmsg "
                                                "queue remove NAME)."};
}

std::optional<Error> OpenBatch::whyNoRoomForJobs() const
{
    const messaging::Room& room = machine_.room();
    if (!room.isSet() || queues_.rowBytes() < room.percent(10) ||
        queues_.rowBytes() + machine_.applied().kept.bytes < room.bytes)
        return std::nullopt;
    return Error{Error::Kind::LimitReached,
                 "the room of the cluster is full, so stored messages cannot become further jobs. Retry when "
                 "workers have finished some; dsmsg room shows or enlarges the room",
                 Code::NoRoom};
}

std::optional<Error> OpenBatch::create(const std::string& queue)
{
    auto why = whyNotCreate(queue);
    if (!why && ledger().find(queue) == nullptr && !std::exchange(decision(queue).creates, true))
        setClaimant(decision(queue), ownerName());
    return why;
}

std::optional<Error> OpenBatch::createAll(const std::set<std::string>& queues)
{
    std::vector<Decision*> created;
    for (const std::string& queue : queues) {
        const Decision* before = lastDecision(queue);
        const bool isNew = ledger().find(queue) == nullptr && (before == nullptr || !before->creates);
        if (auto why = create(queue)) {
            for (Decision* undone : created) {
                undone->creates = false;
                setClaimant(*undone, {});
            }
            return why;
        }
        if (isNew)
            created.push_back(&decision(queue));
    }
    return std::nullopt;
}

std::string OpenBatch::ownerName() const
{
    return time_.keepsOwners ? machine_.access()->ownerNameOf(principal_) : std::string();
}

/// Workers and schedules use a queue. To inspect or configure it does not make a token its deputy.
void OpenBatch::claim(const QueueRequest& request)
{
    const auto found = machine_.access()->open() ? decisions_.end() : decisions_.find(queueOf(request));
    if (found == decisions_.end() || !found->second.claimant.empty() || !time_.keepsOwners)
        return;
    Decision& decision = found->second;
    const Thing thing = Thing::queue(decision.queue());
    if (traitsOf(thing.name).namesOwner)
        return;
    const auto* schedule = std::get_if<ChangeSchedule>(&request);
    const auto* change = std::get_if<ChangeQueue>(&request);
    const bool uses =
        std::holds_alternative<TakeJobs>(request) || (schedule != nullptr && schedule->schedule);
    if (decision.head == nullptr || (uses && queues_.owners().lacksUse(thing, ownerName()))) {
        setClaimant(decision, ownerName());
    } else if (change != nullptr && change->setsFilter()) { // that makes the queue anew
        const std::string keeper = queues_.owners().keeperOf(thing);
        setClaimant(decision, keeper.empty() ? ownerName() : keeper);
    }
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
    std::vector<messaging::Claim> claims = std::exchange(claims_, {});
    for (auto& [name, decision] : decisions_) {
        decided.isExclusive = decided.isExclusive || decision.isExclusive;
        decided.handedOut += decision.handedOut;
        for (const auto& [key, group] : decision.groups)
            decision.change.groups.push_back(group);
        const bool exists = decision.head != nullptr || decision.creates || !decision.operations.empty() ||
                            !decision.change.empty();
        if (!decision.claimant.empty() && exists)
            claims.push_back({Thing::queue(name), decision.claimant});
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
    std::ranges::move(claims, std::back_inserter(decided.operations));
    std::ranges::move(std::exchange(operations_, {}), std::back_inserter(decided.operations));
    decided.isExclusive = std::exchange(isExclusive_, false) || decided.isExclusive;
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
