// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Writes.h"

#include <algorithm>
#include <utility>

#include "core/replica/Stamping.h"

namespace dsmsg::replica {

Writes::Writes(Engine& engine, Leadership& leadership, const Screening& screening, Timekeeper& time,
               const raft::Identity& identity, const Settings& settings,
               std::function<void(std::vector<Outcome>)> outcomes, Offering& offering)
    : engine_(engine)
    , leadership_(leadership)
    , screening_(screening)
    , time_(time)
    , url_(identity.url)
    , settings_(settings)
    , outcomes_(std::move(outcomes))
    , offering_(offering)
    , proposals_({settings.writeTimeout, settings.batchBytesMax, settings.batchMessagesMax,
                  settings.entriesInFlightMax, settings.bytesInFlightMax})
{
}

void Writes::submit(std::vector<Submission> submissions)
{
    const Ports& ports = engine_.ports();
    if (const auto refusal = leadership_.cannotTakeMessages()) {
        ports.watcher.turnedAway(submissions.size());
        std::vector<Outcome> outcomes;
        outcomes.reserve(submissions.size());
        for (const Submission& submission : submissions) {
            outcomes.push_back({submission.token, Leadership::asResult(*refusal)});
        }
        return outcomes_(std::move(outcomes));
    }
    const Instant now = engine_.now();
    const UnixTime receiveTs = leadership_.stamp();
    const messaging::Correction ofOwnTime = correctionOf({}, time_); // shared by all, like receiveTs
    const std::optional<Unavailable> diskFull = leadership_.lackOfRoom(raft::Cost::Grows);
    std::vector<Outcome> refused;
    screening_.noteLoad(submissions);
    for (Submission& submission : submissions) {
        if (submission.draft.fromJob && !screening_.isWorker(submission.credential))
            submission.draft.fromJob = false;
        if (auto refusal = screening_.refusal(submission, receiveTs)) {
            refused.push_back({submission.token, std::move(*refusal)});
            continue;
        }
        if (diskFull && !submission.draft.fromJob) {
            refused.push_back({submission.token, *diskFull});
            continue;
        }
        screening_.charge(submission.draft);
        screening_.placeId(submission.draft, submission.credential);
        const AckLevel level = levelOf(submission.ack);
        const messaging::Correction correction =
            submission.draft.ts ? correctionOf(submission.draft, time_) : ofOwnTime;
        proposals_.add(std::move(submission), level, now, receiveTs, correction);
    }
    engine_.wake();
    if (refused.empty())
        return;
    ports.watcher.turnedAway(refused.size());
    outcomes_(std::move(refused));
}

AckLevel Writes::levelOf(AckLevel asked) const
{
    if (asked != AckLevel::Default)
        return asked;
    return engine_.core().anySyncs() ? AckLevel::Quorum : AckLevel::Leader;
}

bool Writes::mayPropose() const
{
    // While leadership is handed over messages wait: they are answered by this node after all, or sent on.
    return proposals_.wantsBatch() && holders_.empty() &&
           (admitting_.empty() || admitting_.back().isForeseeable) &&
           engine_.applied().index >= admissionsResumeAt_ && !engine_.core().handingOver();
}

bool Writes::hold(Holder holder)
{
    if (settings_.mode == ReplicationMode::Async)
        holders_.insert(holder);
    return admitting_.empty();
}

void Writes::goOnAfter(Holder holder, LogIndex index)
{
    if (holders_.erase(holder) == 0)
        return;
    lastProposed_ = std::max(lastProposed_, index);
    admissionsResumeAt_ = std::max(admissionsResumeAt_, index);
    engine_.wake();
}

void Writes::endTurn()
{
    while (mayPropose()) {
        if (const auto refusal = leadership_.cannotServe(raft::Cost::Drains)) {
            const auto* unavailable = std::get_if<Unavailable>(&*refusal);
            proposals_.leadershipLost(unavailable != nullptr ? unavailable->reason
                                                             : "the leader has changed; send the "
                                                               "message again",
                                      unavailable == nullptr || unavailable->passing);
            return dropAdmissions();
        }
        offer(proposals_.takeBatch());
    }
}

void Writes::offer(Proposals::Batch batch)
{
    if (settings_.mode != ReplicationMode::Async)
        return propose(batch);
    // A batch whose seqs cannot be predicted looks up no ids. It queues only to stay in order.
    for (const messaging::Message& message :
         std::span(batch.messages).first(batch.isForeseeable ? batch.messages.size() : 0))
        batch.ids.push_back(messaging::hashMessageId(message.msgId, message.idSpace));
    engine_.ports().state.ask([this, epoch = epoch_,
                               ids = batch.ids](State& state) -> Result<StatePort::Then> {
        auto foreseen = state.admit(ids);
        if (!foreseen)
            return foreseen.error();
        return StatePort::Then([this, epoch, foreseen = std::move(*foreseen)] { admitted(epoch, foreseen); });
    });
    admitting_.push_back(std::move(batch));
}

void Writes::admitted(std::uint64_t epoch, std::vector<Foreseen> foreseen)
{
    if (engine_.stopped() || epoch != epoch_ || admitting_.empty())
        return;
    const Proposals::Batch batch = std::move(admitting_.front());
    admitting_.pop_front();
    if (batch.isForeseeable)
        proposals_.admitted(std::move(foreseen), batch.messages);
    propose(batch);
    if (!holders_.empty() || !batch.isForeseeable)
        engine_.wake();
}

void Writes::propose(const Proposals::Batch& batch)
{
    const bool wideQuorum = settings_.quorum > raft::majorityOf(engine_.core().configuration().voterSlots());
    const bool more = batch.highest == AckLevel::All || (batch.highest == AckLevel::Quorum && wideQuorum);
    const raft::Awaits awaits = more ? raft::Awaits::More : raft::Awaits::Majority;
    leadership_.propose(batch.messages, offering_.offer(batch.messages), batch.cost, awaits,
                        [&](const std::variant<raft::Proposed, Unavailable>& answer) {
                            offering_.proposed(std::get_if<raft::Proposed>(&answer));
                            if (const auto* at = std::get_if<raft::Proposed>(&answer)) {
                                lastProposed_ = at->index;
                                if (!batch.isForeseeable && settings_.mode == ReplicationMode::Async)
                                    admissionsResumeAt_ = at->index;
                                engine_.ports().watcher.proposed(at->index, batch.since);
                                return proposals_.proposed(*at);
                            }
                            proposals_.refused(std::get<Unavailable>(answer));
                            if (settings_.mode != ReplicationMode::Async)
                                return;
                            // The seqs foreseen for later messages are wrong now. Refuse those messages and
                            // start over.
                            refuseAdmitting(Leadership::inWords(raft::Refusal::Busy));
                        });
}

void Writes::refuseAdmitting(const Unavailable& why)
{
    for (std::size_t i = 0; i < admitting_.size(); ++i)
        proposals_.refused(why);
    dropAdmissions();
}

void Writes::forgetsNothing()
{
    if (settings_.mode != ReplicationMode::Async)
        return;
    Unavailable why;
    why.reason = "a retention rule has just changed; send the message again";
    why.passing = true;
    refuseAdmitting(why);
    dropForgetting();
    engine_.wake();
}

void Writes::dropForgetting()
{
    engine_.ports().state.ask([](State& state) -> Result<StatePort::Then> {
        state.dropForgetting();
        return StatePort::Then([] {});
    });
}

void Writes::dropAdmissions()
{
    admitting_.clear();
    ++epoch_;
    admissionsResumeAt_ = lastProposed_;
    engine_.ports().state.ask([](State& state) -> Result<StatePort::Then> {
        state.dropAdmissions();
        return StatePort::Then([] {});
    });
}

void Writes::leadershipLost()
{
    proposals_.leadershipLost("the leader stepped down before it accepted the message", true);
    // Indexes of a lost leadership may never be reached by the log that follows.
    lastProposed_ = {};
    dropAdmissions();
    dropForgetting();
}

Proposals::Facts Writes::facts() const
{
    const raft::Raft& core = engine_.core();
    Proposals::Facts facts;
    facts.durableOn = [&core](std::size_t copies) { return core.durableOn(copies); };
    facts.holders = [&core](LogIndex index) { return core.holders(index); };
    facts.ownDurable = core.durableIndex();
    facts.commit = core.commitIndex();
    facts.voters = core.configuration().voterSlots();
    facts.quorum = raft::effectiveQuorum(facts.voters, settings_.quorum);
    facts.maySkipQuorum = !core.anySyncs();
    facts.leaderUrl = url_;
    return facts;
}

void Writes::settle()
{
    // Whoever emptied it may have left the verdicts: a step-down or a refusal.
    if (proposals_.empty())
        return deliver();
    proposals_.settle(facts(), engine_.now());
    if (std::vector<Seq> seqs = proposals_.takeLookups(); !seqs.empty()) {
        engine_.ports().state.ask([this, seqs = std::move(seqs)](State& state) -> Result<StatePort::Then> {
            std::vector<std::optional<messaging::StoredMessage>> firsts;
            for (const Seq seq : seqs) {
                auto first = state.find(seq);
                if (!first)
                    return first.error();
                firsts.push_back(std::move(*first));
            }
            return StatePort::Then([this, seqs, firsts = std::move(firsts)] {
                for (std::size_t i = 0; i < seqs.size(); ++i)
                    proposals_.lookedUp(seqs[i], firsts[i]);
                deliver();
            });
        });
    }
    deliver();
    // An answered entry may have made room in the pipeline.
    if (mayPropose())
        engine_.wake();
}

void Writes::expire(Instant now)
{
    proposals_.expire(facts(), now);
    deliver();
}

void Writes::deliver()
{
    if (std::vector<Outcome> outcomes = proposals_.takeOutcomes(); !outcomes.empty())
        outcomes_(std::move(outcomes));
}

void Writes::stop(const std::string& why)
{
    proposals_.leadershipLost(why);
    // First copies are no longer looked up either.
    proposals_.expire(facts(), engine_.now() + settings_.writeTimeout);
    admitting_.clear();
    deliver();
}

} // namespace dsmsg::replica
