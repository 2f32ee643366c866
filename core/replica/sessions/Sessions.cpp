// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/sessions/Sessions.h"

#include "core/replica/Levels.h"
#include "core/replica/Stamping.h"
#include "core/replica/forwarding/PeerMessage.h"

namespace dsmsg::replica {

namespace {

constexpr Milliseconds sessionCheckInterval{200};
/// While this many entries are not applied, further batches wait. They are then proposed together, and share
/// one sync on each node.
constexpr std::size_t sessionEntriesInFlightMax = 2;

void markAsOfMqtt(messaging::Properties& message)
{
    message.idSpace = messaging::mqttIdSpace;
    message.briefId = true;
}

} // namespace

/// How long a node may go without an answer before it closes its connections. It spans several elections.
Duration Sessions::timeout() const
{
    return std::max<Duration>(settings_.sessionTimeout, 4 * settings_.raft.electionTimeoutMax);
}

Duration Sessions::doubt() const
{
    const UnixTime certain = leadership_.certainNow();
    const UnixTime stamp = leadership_.stamp();
    return isFromWrongClock(stamp, certain) ? stamp - certain : Duration::zero();
}

void Sessions::handle(const ExchangeSessions& request, AnswerTo<ExchangeSessions> answer)
{
    if (const auto why = leadership_.cannotOrder())
        return answer(Leadership::refused<ExchangedSessions>(*why));
    heard_[request.batch.run] = engine_.now();
    if (!request.unstored.messages.empty())
        relay(request.unstored);
    open_.emplace(++lastId_, Open{request, std::move(answer)});
    if (request.batch.steps.empty() && request.batch.number != 0)
        return report(lastId_);
    unproposed_.push_back(lastId_);
    engine_.wake();
}

void Sessions::relay(messaging::UnstoredBatch batch)
{
    batch.after = engine_.applied().lastSeq;
    const std::string encoded = encode(batch);
    for (const raft::Member& member : engine_.core().configuration().members) {
        if (member.server != engine_.core().leader())
            engine_.ports().links.pass(member.server, encoded);
    }
    engine_.ports().unstored(std::move(batch));
}

void Sessions::handle(const FindRetained& request, AnswerTo<FindRetained> answer)
{
    engine_.ports().state.ask([request, answer = std::move(answer)](State& state) -> Result<StatePort::Then> {
        const queues::QueueState& queues = state.machine().queues();
        auto page = messaging::findRetained(queues.rows(), request.filter, request.from, request.rowsMax);
        if (auto health = queues.health(); !health)
            return health.error();
        return StatePort::Then([answer, page = std::move(page)] { answer(page); });
    });
}

void Sessions::handle(const FindLosses& request, AnswerTo<FindLosses> answer)
{
    engine_.ports().state.ask([request, answer = std::move(answer)](State& state) -> Result<StatePort::Then> {
        const queues::QueueState& queues = state.machine().queues();
        const auto rules = state.rules();
        if (!rules)
            return rules.error();
        auto topics = messaging::findRemovedTopics(queues.localRows(), request.unread, *rules);
        if (auto health = queues.health(); !health)
            return health.error();
        return StatePort::Then([answer, topics = std::move(topics)] { answer(topics); });
    });
}

void Sessions::handle(const FindSessions& request, AnswerTo<FindSessions> answer)
{
    engine_.ports().state.ask([request, answer = std::move(answer)](State& state) -> Result<StatePort::Then> {
        const messaging::SessionRows& rows = state.machine().sessions().rows();
        const auto page = std::make_shared<SessionPage>();
        auto head = request.only ? rows.head(*request.only) : rows.headAfter(request.after);
        for (std::uint64_t filters = 0;
             head && page->sessions.size() < request.limit && filters < messaging::sessionFiltersMax;) {
            filters += head->filters;
            page->sessions.push_back({*head, rows.subscriptions(head->client), rows.progress(head->client)});
            head = request.only ? std::nullopt : rows.headAfter(head->client);
        }
        page->more = head.has_value();
        if (auto health = state.machine().queues().health(); !health)
            return health.error();
        return StatePort::Then([answer, page] { answer(std::move(*page)); });
    });
}

/// Proposes the waiting batches and the upkeep. Other writes are held meanwhile, because an asynchronous
/// leader foresees their seqs.
void Sessions::endTurn()
{
    const std::size_t inLogMax = settings_.mode == ReplicationMode::Async ? 1 : sessionEntriesInFlightMax;
    if ((unproposed_.empty() && !upkeepDue_) || inLog_ >= inLogMax)
        return;
    if (!writes_.hold(Writes::Holder::Sessions))
        return; // the end of the writes in flight wakes the engine
    const UnixTime at = writes_.nextStamp();
    for (const std::uint64_t id : std::exchange(unproposed_, {}))
        propose(id, at);
    if (std::exchange(upkeepDue_, false))
        proposeUpkeep(at);
    writes_.goOnAfter(Writes::Holder::Sessions, std::exchange(lastProposed_, {}));
}

std::vector<messaging::Message> Sessions::admit(ExchangeSessions& request,
                                                const messaging::Correction& correction) const
{
    std::vector<messaging::Message> messages;
    messages.reserve(request.messages->size());
    auto next = request.messages->begin();
    for (messaging::Step& step : request.batch.steps) {
        auto* publish = std::get_if<messaging::steps::Publish>(&step.what);
        if (publish == nullptr || next == request.messages->end())
            continue;
        const Draft& given = *next++;
        const bool clears = publish->retain && given.payload.empty();
        publish->lacksRoom = !clears && !screening_.whyNoRoom(given.recipient).empty();
        if (publish->lacksRoom)
            continue;
        Draft draft = given;
        markAsOfMqtt(draft);
        screening_.charge(draft);
        messages.push_back(messageOf(std::move(draft), request.batch.at, correction));
    }
    return messages;
}

void Sessions::propose(std::uint64_t id, UnixTime at)
{
    const auto open = open_.find(id);
    if (open == open_.end())
        return;
    messaging::SessionSteps& batch = open->second.request.batch;
    batch.at = at;
    batch.doubt = doubt();
    const bool changesSessions = !std::ranges::all_of(batch.steps, &messaging::Step::isPlain);
    batch.lacksRoom =
        changesSessions && screening_.isFullOfSessions() && formatsIn(engine_).release >= Release::V2_0;
    const messaging::Correction correction = correctionOf({}, time_);
    for (messaging::Step& step : batch.steps) {
        if (auto* connect = std::get_if<messaging::steps::Connect>(&step.what)) {
            connect->expiry = std::min(connect->expiry, settings_.mqttKeep);
            if (connect->will) {
                markAsOfMqtt(connect->will->message);
                connect->will->message.correction = correction;
            }
        } else if (auto* end = std::get_if<messaging::steps::Disconnect>(&step.what);
                   end != nullptr && end->expiry) {
            end->expiry = std::min(*end->expiry, settings_.mqttKeep);
        }
    }
    const std::vector<messaging::Message> messages = admit(open->second.request, correction);
    if (!messages.empty()) {
        screening_.workload().noteSmallRequest();
        screening_.workload().note(screening_.tokenNamed(messages[messages.size() / 2].sender),
                                   messages.size());
    }
    // With a full disk clients still connect and read.
    std::vector<messaging::Order> orders;
    orders.emplace_back(std::exchange(batch, {batch.run}));
    auto proposed = leadership_.offer(messages, orders);
    if (const auto* why = std::get_if<Unavailable>(&proposed);
        why != nullptr && why->diskFull && !messages.empty()) {
        std::get<messaging::SessionSteps>(orders.front()).diskFull = true;
        proposed = leadership_.offer({}, orders);
    }
    if (const auto* why = std::get_if<Unavailable>(&proposed))
        return answer(id, Error{Error::Kind::Busy, why->reason});
    const LogIndex index = std::get<raft::Proposed>(proposed).index;
    // A session that ends may publish its will.
    changesSessions ? offering_.bypassAll(index) : offering_.bypass(messages, index);
    await(std::get<raft::Proposed>(proposed),
          [this, id](const Result<const messaging::AppliedEntry*>& entry) {
              entry ? report(id) : answer(id, entry.error());
          });
}

void Sessions::await(raft::Proposed at,
                     std::function<void(const Result<const messaging::AppliedEntry*>&)> then)
{
    ++inLog_;
    lastProposed_ = at.index;
    orders_.await(at, "it is not known whether the session changes are applied",
                  [this, then = std::move(then)](const Result<const messaging::AppliedEntry*>& entry) {
                      --inLog_;
                      engine_.wake();
                      then(entry);
                  });
}

void Sessions::report(std::uint64_t id)
{
    const auto open = open_.find(id);
    if (open == open_.end())
        return;
    const ExchangeSessions& request = open->second.request;
    const ExchangedSessions terms{{}, timeout(), settings_.mqttKeep, formatsIn(engine_).release};
    engine_.ports().state.ask([this, id, terms, run = request.batch.run, wanted = request.wanted,
                               known = request.unstoredKnown](State& state) -> Result<StatePort::Then> {
        ExchangedSessions told = terms;
        told.counts = state.machine().sessions().outlook().counts;
        told.report = state.machine().sessions().report(run, wanted);
        if (auto health = state.machine().queues().health(); !health)
            return health.error();
        const auto unstored = state.unstoredTopics();
        if (!unstored)
            return unstored.error();
        if ((*unstored)->fingerprint != known)
            told.unstored = **unstored;
        return StatePort::Then([this, id, told = std::move(told)] { answer(id, told); });
    });
}

void Sessions::answer(std::uint64_t id, ExchangeSessions::Answer told)
{
    if (const auto open = open_.extract(id))
        open.mapped().answer(std::move(told));
}

void Sessions::checkSoon()
{
    if (check_ == Instant::max() && leadership_.leads() && (outlook_.due || !outlook_.runs.empty()))
        check_ = engine_.now() + sessionCheckInterval;
}

void Sessions::leadershipChanged()
{
    retimedAt_.reset();
    heard_.clear();
    checkSoon();
}

void Sessions::applied(const StateReport& report)
{
    if (const messaging::DisplacedSessions& displaced = report.sessions.displaced;
        displaced.count > outlook_.displaced.count && leadership_.leads() && engine_.now() >= quietUntil_) {
        quietUntil_ = engine_.now() + std::chrono::minutes(1);
        engine_.ports().watcher.noticed(
            {Severity::Warning, "sessions_displaced",
             "The cluster is at its limit of MQTT sessions or subscriptions, so offline sessions end early: " +
                 std::to_string(displaced.count) + " so far, the last of \"" + displaced.last +
                 "\". Give devices fixed client ids, or lower --mqtt-keep."});
    }
    outlook_ = report.sessions;
    checkSoon();
}

void Sessions::timePassed()
{
    // A leader that was stalled could not hear the nodes, so their timeouts restart.
    if (engine_.now() - std::exchange(check_, Instant::max()) > timeout() / 4)
        heard_.clear();
    checkSoon();
    upkeepDue_ = leadership_.leads();
    engine_.wake();
}

/// Proposes the end of silent runs, and the wills and expiries that are due. A run ends well after timeout(),
/// so its node has closed the connections before their wills are published.
void Sessions::proposeUpkeep(UnixTime at)
{
    if (upkeepInLog_ || leadership_.cannotOrder())
        return;
    const Instant now = engine_.now();
    // The watermark shows whether the clock of an earlier leader was ahead.
    const std::uint64_t steps = time_.stepsBack();
    const bool wasAhead =
        retimedAt_
            ? *retimedAt_ != steps
            : steps > 0 ||
                  isFromWrongClock(engine_.applied().delivery.watermark + settings_.orderingWindow, at);
    messaging::SessionUpkeep order{{}, at, doubt(), wasAhead && outlook_.due};
    std::map<std::uint64_t, Instant> heard;
    for (const std::uint64_t run : outlook_.runs) {
        heard[run] = heard_.try_emplace(run, now).first->second;
        if (now - heard[run] > timeout() * 5 / 3)
            order.silentRuns.push_back(run);
    }
    heard_ = std::move(heard);
    // A session whose expiry is not yet certain stays the first that is due, and may hide a will that is due.
    const UnixTime through = now - upkeepAt_ >= std::chrono::seconds(1) ? at : at - order.doubt;
    if (order.silentRuns.empty() && !order.retimes && outlook_.due.value_or(UnixTime::max()) > through)
        return;
    upkeepAt_ = now;
    const auto proposed = leadership_.propose({order});
    upkeepInLog_ = proposed.has_value();
    if (proposed) {
        offering_.bypassAll(proposed->index); // it may publish wills
        await(*proposed,
              [this, steps, retimes = order.retimes](const Result<const messaging::AppliedEntry*>& entry) {
                  upkeepInLog_ = false;
                  retimedAt_ = entry && retimes ? steps : retimedAt_;
                  upkeepDue_ = entry.ok(); // more may be due
              });
    }
}

void Sessions::stop(const std::string& why)
{
    unproposed_.clear();
    upkeepDue_ = false;
    writes_.goOnAfter(Writes::Holder::Sessions, {});
    while (!open_.empty())
        answer(open_.begin()->first, Error{Error::Kind::Busy, why});
}

} // namespace dsmsg::replica
