// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/sessions/SessionState.h"

#include "core/messaging/Allowance.h"
#include "core/state/sessions/Retained.h"
#include "core/state/sessions/compat/CoveredQueues.h"

namespace dsmsg::messaging {

namespace {

constexpr std::size_t sessionsPerUpkeep = 500;

/// Rechecks the owner's token: the node has authorised its client, but may have missed a revocation.
bool holds(const Access& access, const SessionOwner& owner, const auto& test)
{
    if (owner.vouched || access.open())
        return true;
    const TokenPtr token = access.named(owner.token);
    return token && test(*token);
}

/// Whether `owner` may take over a session of `before`. A client id belongs to its token, as long as that
/// token exists. A user may take over from an anonymous client, and from a name without a user, which may
/// have been deleted.
bool mayTakeOver(const Access& access, const SessionOwner& before, const SessionOwner& owner)
{
    const auto any = [](const Token&) { return true; };
    const TokenPtr principal = access.named(before.token);
    const bool isUnlisted = principal && principal->isUser() && !access.users().find(before.token);
    return before == owner || before.token == anonymousUser || isUnlisted || !holds(access, before, any) ||
           holds(access, owner, std::mem_fn(&Token::administers));
}

/// Adds the refusals of a batch to those of the batch that follows it. False: one cannot be carried over.
bool carryOver(const RunReport& before, RunReport& run)
{
    for (const RefusedStep& step : before.refused) {
        if (step.why == StepRefusal::NoRoom)
            run.refused.push_back({step.position, StepRefusal::NoRoomBefore});
        else if (step.why != StepRefusal::NoRoomBefore)
            return false;
    }
    return true;
}

} // namespace

/// Bounds the wills of one entry, because they form one row of the state, and so one piece of a snapshot.
bool SessionState::Pass::hasRoomForWill() const
{
    return willBytes < std::size_t{256} * 1024;
}

bool SessionState::Pass::hasEnded(const SessionHead& head) const
{
    return head.ends() <= (head.expiry > Duration::zero() ? at - doubt : at);
}

void SessionState::load()
{
    publishers_.clear();
    holds_.reset();
    lookAhead();
}

void SessionState::lookAhead()
{
    const auto counts = rows_.counts();
    outlook_ = {counts.value_or(SessionCounts()), counts.has_value(), {}, {}, std::move(outlook_.displaced)};
    if (const auto first = rows_.firstDue())
        outlook_.due = first->due();
    for (auto id = rows_.runAfter(0); id; id = rows_.runAfter(*id)) {
        if (rows_.run(*id).value_or(RunReport()).ended)
            outlook_.due = UnixTime();
        else
            outlook_.runs.push_back(*id);
    }
}

SessionState::Effect SessionState::finish(Pass& pass)
{
    rows_.put(outlook_.counts);
    lookAhead();
    return std::move(pass.effect);
}

RunReport SessionState::report(std::uint64_t run, std::span<const std::uint64_t> wanted) const
{
    constexpr std::size_t supersededMax = 4096;
    constexpr std::size_t bytesMax =
        std::size_t{128} * 1024; // with one more session it fits a frame between nodes
    RunReport report = rows_.run(run).value_or(RunReport{true});
    report.superseded = rows_.superseded(run, supersededMax);
    std::size_t bytes = 0;
    for (const std::uint64_t connection : wanted) {
        const auto head = bytes < bytesMax ? rows_.connectedBy({run, connection}) : std::nullopt;
        if (!head)
            continue;
        FoundSession& found = report.sessions.emplace_back(FoundSession{connection});
        if (!head->resumed)
            continue;
        found = {connection, true, rows_.subscriptions(head->client), rows_.progress(head->client),
                 rows_.unreleased(head->client)};
        bytes += 3 * found.unreleased.size() + 16 * (1 + found.progress.open.size());
        for (const Subscription& subscription : found.subscriptions)
            bytes += 24 + subscription.name.size();
    }
    return report;
}

SessionState::Effect SessionState::apply(const SessionSteps& order, const Context& context)
{
    const auto before = rows_.run(order.run);
    const bool isNext =
        before ? !before->ended && order.number == before->number + 1 : order.number == 0 && order.run != 0;
    RunReport run{false, order.number, context.lastSeq};
    if (!isNext || (order.follows && before && !carryOver(*before, run)))
        return {};
    Pass pass{context, order.at, order.doubt, order.diskFull, order.lacksRoom};
    std::size_t nextMessage = 0;
    for (std::uint32_t position = 0; position < order.steps.size(); ++position) {
        const Step& step = order.steps[position];
        const bool hasMessage = std::holds_alternative<steps::Publish>(step.what) && !step.lacksRoom() &&
                                nextMessage < context.messages.size();
        pass.message = hasMessage ? context.messages[nextMessage++] : std::string_view();
        if (const StepResult why = carryOut(pass, {order.run, step.connection}, step))
            run.refused.push_back({position, *why});
    }
    rows_.putRun(order.run, run);
    return finish(pass);
}

SessionHead* SessionState::publisherAt(SessionLink link)
{
    constexpr std::size_t publishersMax = 4096;
    const std::pair key(link.run, link.connection);
    if (const auto known = publishers_.find(key); known != publishers_.end())
        return &known->second;
    if (publishers_.size() >= publishersMax)
        publishers_.clear();
    auto head = rows_.connectedBy(link);
    return head ? &(publishers_[key] = std::move(*head)) : nullptr;
}

SessionState::StepResult SessionState::carryOut(Pass& pass, SessionLink link, const Step& step)
{
    if (std::holds_alternative<steps::Connect>(step.what) ||
        std::holds_alternative<steps::Disconnect>(step.what))
        publishers_.clear();
    return std::visit(
        [&]<class What>(const What& what) -> StepResult {
            if constexpr (std::is_same_v<What, steps::Connect>) {
                return connect(pass, link, what);
            } else if constexpr (std::is_same_v<What, steps::Publish>) {
                SessionHead* head = publisherAt(link);
                return head != nullptr ? carryOut(pass, *head, what) : StepRefusal::Superseded;
            } else if constexpr (std::is_same_v<What, steps::Stop>) {
                rows_.putStop(link.run, rows_.run(link.run).value_or(RunReport()).number + 1);
                return std::nullopt;
            } else {
                if (auto head = rows_.connectedBy(link))
                    return carryOut(pass, *head, what);
                if (std::is_same_v<What, steps::Disconnect>)
                    rows_.setSuperseded(link, false);
                return StepRefusal::Superseded;
            }
        },
        step.what);
}

bool SessionState::takeOver(Pass& pass, SessionHead& before, const steps::Connect& step)
{
    const std::uint64_t run = before.link.run;
    rows_.unlist(before);
    if (run != 0) {
        rows_.setSuperseded(before.link, true);
        goOffline(pass, before);
    }
    // A session created while the cluster was open goes to the first token that connects.
    // That of a leaver goes only to its heir, and not to a new token of its name.
    const Owner owner = queues_.owners().hasLeavers()
                            ? queues_.owners().ownerOf({Possession::Session, before.client})
                            : Owner();
    const bool isOwn = owner.left ? !owner.heir.empty() && owner.heir == step.owner.token
                                  : before.owner == step.owner || before.owner == SessionOwner();
    const bool resumes = !step.clean && isOwn && !pass.hasEnded(before);
    const bool moves = pass.context.sparesWills && run != 0 && isOwn && (resumes || rows_.stopOf(run) != 0);
    if (!moves && (!resumes || before.due() <= pass.at))
        publishWill(pass, before);
    else
        rows_.takeWill(before);
    if (!resumes)
        end(pass, before);
    return resumes;
}

/// Without an announced stop, the last batch marks the end of a run: it may have arrived after its node died.
bool SessionState::hasMovedOn(const SessionHead& head) const
{
    const std::uint64_t stop = rows_.stopOf(head.link.run);
    const std::uint64_t succeeded = rows_.succeededAt(head.client);
    return succeeded != 0 &&
           succeeded >= (stop != 0 ? stop : rows_.run(head.link.run).value_or(RunReport()).number);
}

SessionState::StepResult SessionState::displace(Pass& pass, std::uint64_t filtersMin,
                                                const SessionOwner* owner)
{
    constexpr std::size_t passedOverMax = 20'000;
    const auto mayBeOwed = [&](const SessionHead& head) {
        if (!pass.context.keepsOwed || head.filters == 0)
            return false;
        pass.passedOver += head.filters;
        return std::ranges::any_of(rows_.subscriptions(head.client), &Subscription::holdsMessages);
    };
    // A session whose will is delayed is due soon, although its client may just have left.
    std::optional<SessionHead> first;
    for (auto head = pass.context.hasRoom ? rows_.firstDue() : std::nullopt; head;
         head = rows_.dueAfter(*head)) {
        if (head->filters >= filtersMin && (owner == nullptr || head->owner == *owner) &&
            (!first || head->ends() < first->ends()) && !mayBeOwed(*head))
            first = head;
        if ((first && first->ends() <= head->due()) || ++pass.passedOver > passedOverMax)
            break;
    }
    if (!first)
        return StepRefusal::LimitReached;
    if (first->willDelay && !pass.hasRoomForWill())
        return StepRefusal::Busy;
    rows_.unlist(*first);
    publishWill(pass, *first);
    end(pass, *first);
    ++outlook_.counts.expired;
    outlook_.displaced = {outlook_.displaced.count + 1, first->client};
    return std::nullopt;
}

SessionState::StepResult SessionState::connect(Pass& pass, SessionLink link, const steps::Connect& step)
{
    const Access& access = pass.context.access;
    SessionCounts& counts = outlook_.counts;
    auto before = rows_.head(step.client);
    if (!holds(access, step.owner, [](const Token&) { return true; }) ||
        (before && !mayTakeOver(access, before->owner, step.owner)))
        return StepRefusal::Forbidden;
    // A connection's own rows are few, and go with it.
    constexpr std::size_t usualWillBytes = 1024;
    if (pass.lacksRoom && ((!before && step.expiry > Duration::zero()) ||
                           (step.will && contentBytes(step.will->message) > usualWillBytes)))
        return StepRefusal::SessionsFillRoom;
    if (const StepResult why =
            !before ? chargeOrDisplace(pass, step.owner, Possession::Session, counts.sessions) : std::nullopt)
        return why;
    if (const StepResult why = !before && counts.sessions >= sessionsMax ? displace(pass, 0) : std::nullopt)
        return why;
    if (before && before->willDelay && !pass.hasRoomForWill())
        return StepRefusal::Busy;

    SessionHead head{step.client, step.owner, link, step.expiry};
    head.resumed = before && takeOver(pass, *before, step);
    head.filters = before ? before->filters : 0;
    counts.sessions += head.resumed ? 0 : 1;
    ++counts.connected;
    if (!head.resumed && head.expiry > Duration::zero())
        rows_.put(head.client, steps::Progress{pass.context.lastSeq});
    if (step.will) {
        head.willDelay = step.will->delay;
        rows_.putWill(head.client, *step.will);
        if (pass.context.sparesWills)
            rows_.listWill(head, *step.will);
    }
    rows_.put(head);
    if (pass.context.keepsOwners)
        noteOwner(head, access, pass.at);
    return std::nullopt;
}

SessionState::StepResult SessionState::store(Pass& pass, const SessionHead& head, std::string_view encoded,
                                             bool retains) const
{
    const auto message = decodeMessage(encoded);
    if (!message || !holds(pass.context.access, head.owner, [&](const Token& token) {
            return token.may(Act::Send, message->recipient, head.client);
        }))
        return StepRefusal::Forbidden;
    if (pass.context.access.exclusiveHookOf(message->recipient)) // a will can be older than the hook
        return StepRefusal::Forbidden;
    if (retains && !message->payload.empty() && !retainedOf(queues_.rows(), message->recipient)) {
        if (outlook_.counts.retained + pass.newlyRetained >= retainedMax)
            return StepRefusal::LimitReached;
        std::size_t& arriving = pass.newlyRetainedBy[head.owner.token];
        if (const StepResult why = charge(pass, head.owner, Possession::Retained,
                                          outlook_.counts.retained + pass.newlyRetained, arriving))
            return why;
        ++pass.newlyRetained;
        ++arriving;
    }
    if (retains)
        pass.effect.retainers[pass.effect.messages.size()] =
            pass.context.keepsOwners ? head.owner.token : std::string();
    pass.effect.messages.push_back(encoded);
    return std::nullopt;
}

SessionState::StepResult SessionState::carryOut(Pass& pass, SessionHead& head, const steps::Publish& step)
{
    if (step.lacksRoom)
        return StepRefusal::NoRoom;
    const StepResult why =
        pass.diskFull ? StepRefusal::DiskFull : store(pass, head, pass.message, step.retain);
    if (!why && step.packetId != 0)
        rows_.setUnreleased(head.client, step.packetId, true);
    return why;
}

SessionState::StepResult SessionState::carryOut(Pass&, SessionHead& head, const steps::Release& step)
{
    rows_.setUnreleased(head.client, step.packetId, false);
    return std::nullopt;
}

/// Checks that the owner may use or create a shared subscription's queue, by the rules for workers.
SessionState::StepResult SessionState::admitShare(const Pass& pass, const SessionOwner& owner,
                                                  const std::string& queue) const
{
    const Access& access = pass.context.access;
    if (!holds(access, owner, [&](const Token& token) { return token.may(Act::Consume, queue); }))
        return StepRefusal::Forbidden;
    const queues::JobLedger::Heads& known = queues_.ledger().all();
    const TokenPtr token = owner.vouched || known.contains(queue) ? nullptr : access.named(owner.token);
    if (!token)
        return std::nullopt;
    return pass.context.keepsOwners ? charge(pass, owner, Possession::Queue, known.size())
                                    : refusalByCoveredQueues(*token, known);
}

bool SessionState::openQueue(const std::string& name, Seq after)
{
    if (queues_.ledger().find(name) != nullptr)
        return queues_.ledger().find(name)->rule.filter.has_value();
    QueueRule rule;
    rule.attempts = 0;
    rule.backoff = {Duration::zero()};
    rule.filter = *filterOfSubscription(name);
    return queues_.carryOut(SetQueue{name, rule}) &&
           queues_.carryOut(JobChange{name, after, false, {}, {}, {}});
}

/// Stores a subscription. An unshared one of a session that ends with its connection stays on its node only.
SessionState::StepResult SessionState::carryOut(Pass& pass, SessionHead& head, const Subscription& step)
{
    if (head.expiry <= Duration::zero() && !step.isShared())
        return std::nullopt;
    const auto before = rows_.subscription(head.client, step.name);
    if (!before && pass.lacksRoom)
        return StepRefusal::SessionsFillRoom;
    const bool isOneTooMany = !before && outlook_.counts.filters >= storedFiltersMax;
    if ((!before && head.filters >= sessionFiltersMax) || (isOneTooMany && !pass.context.hasRoom))
        return StepRefusal::LimitReached;
    if (const StepResult why = step.isShared() && pass.context.checksShares
                                   ? admitShare(pass, head.owner, step.name)
                                   : std::nullopt)
        return why;
    if (const StepResult why =
            !before ? chargeOrDisplace(pass, head.owner, Possession::Subscription, outlook_.counts.filters)
                    : std::nullopt)
        return why;
    if (const StepResult why =
            !before && outlook_.counts.filters >= storedFiltersMax ? displace(pass, 1) : std::nullopt)
        return why;
    if (step.isShared() && !openQueue(step.name, pass.context.lastSeq))
        return StepRefusal::LimitReached;
    Subscription subscription = step;
    subscription.after = before ? before->after : pass.context.lastSeq;
    rows_.put(head.client, subscription);
    if (!before || before->qos == 0)
        holds_.subscribed(head, subscription, outlook_.counts.filters);
    if (before)
        return std::nullopt;
    if (step.isShared())
        rows_.addMembers(step.name, 1);
    if (step.isShared() && pass.context.keepsOwners)
        queues_.owners().noteUse(Thing::queue(step.name), head.owner.token, pass.context.access, pass.at);
    ++outlook_.counts.filters;
    queues_.owners().setParts({Possession::Session, head.client}, ++head.filters);
    rows_.put(head);
    return std::nullopt;
}

void SessionState::unsubscribe(Pass& pass, SessionHead& head, const Subscription& subscription)
{
    rows_.eraseSubscription(head.client, subscription.name);
    --outlook_.counts.filters;
    --head.filters;
    if (subscription.isShared() && rows_.addMembers(subscription.name, -1) == 0) {
        queues_.carryOut(SetQueue{subscription.name, std::nullopt});
        pass.effect.forgottenQueues.push_back(subscription.name);
    }
}

SessionState::StepResult SessionState::carryOut(Pass& pass, SessionHead& head, const steps::Unsubscribe& step)
{
    if (const auto subscription = rows_.subscription(head.client, step.name)) {
        unsubscribe(pass, head, *subscription);
        queues_.owners().setParts({Possession::Session, head.client}, head.filters);
        rows_.put(head);
    }
    return std::nullopt;
}

SessionState::StepResult SessionState::carryOut(Pass&, SessionHead& head, const steps::Progress& step)
{
    rows_.put(head.client, step);
    return std::nullopt;
}

SessionState::StepResult SessionState::carryOut(Pass& pass, SessionHead& head, const steps::Disconnect& step)
{
    rows_.unlist(head);
    head.expiry = step.expiry.value_or(head.expiry);
    if (!step.withWill && std::exchange(head.willDelay, std::nullopt))
        rows_.takeWill(head);
    goOffline(pass, head);
    settle(pass, head);
    return std::nullopt;
}

void SessionState::goOffline(const Pass& pass, SessionHead& head)
{
    head.link = {};
    head.offlineSince = pass.at;
    --outlook_.counts.connected;
}

void SessionState::publishWill(Pass& pass, SessionHead& head)
{
    auto will = std::exchange(head.willDelay, std::nullopt) ? rows_.takeWill(head) : std::nullopt;
    // A new token of a leaver's name would lend the will its rights.
    if (!will ||
        (queues_.owners().hasLeavers() && queues_.owners().ownerOf({Possession::Session, head.client}).left))
        return;
    will->message.originalTs = will->message.receiveTs = pass.at;
    CborWriter writer;
    encodeMessage(writer, will->message);
    const std::string& encoded = pass.effect.wills.emplace_back(writer.take());
    pass.willBytes += encoded.size();
    // A refusal would reach no client, so a will beyond the limit of retained topics is sent as an ordinary
    // one.
    if (store(pass, head, encoded, will->retain) == StepRefusal::LimitReached)
        store(pass, head, encoded, false);
}

void SessionState::end(Pass& pass, SessionHead& head)
{
    for (const Subscription& subscription :
         head.filters > 0 ? rows_.subscriptions(head.client) : std::vector<Subscription>())
        unsubscribe(pass, head, subscription);
    rows_.erase(head);
    queues_.owners().release({Possession::Session, head.client});
    --outlook_.counts.sessions;
}

void SessionState::settle(Pass& pass, SessionHead& head)
{
    if (head.due() <= pass.at && pass.hasRoomForWill())
        publishWill(pass, head);
    if (head.willDelay || !pass.hasEnded(head))
        return rows_.put(head);
    outlook_.counts.expired += head.expiry > Duration::zero() ? 1U : 0U;
    end(pass, head);
}

void SessionState::retime(UnixTime now)
{
    for (auto head = rows_.firstDue(); head;) {
        auto next = rows_.dueAfter(*head);
        if (isFromWrongClock(head->offlineSince, now)) {
            rows_.unlist(*head);
            head->offlineSince = now;
            rows_.put(*head);
        }
        head = std::move(next);
    }
}

SessionState::Effect SessionState::apply(const SessionUpkeep& order, const Context& context)
{
    publishers_.clear();
    Pass pass{context, order.at, order.doubt};
    if (order.retimes)
        retime(order.at);
    for (const std::uint64_t id : order.silentRuns) {
        if (const auto run = rows_.run(id))
            rows_.putRun(id, {true, context.sparesWills ? run->number : 0});
    }
    std::size_t left = sessionsPerUpkeep;
    for (auto id = rows_.runAfter(0); id; id = rows_.runAfter(*id)) {
        for (; left > 0 && rows_.run(*id).value_or(RunReport()).ended; --left) {
            if (auto head = rows_.anyConnectedTo(*id))
                carryOut(pass, *head, steps::Disconnect{!hasMovedOn(*head)});
            else
                rows_.eraseRun(*id);
        }
    }
    for (auto head = rows_.firstDue(); head && head->due() <= pass.at && left > 0 && pass.hasRoomForWill();
         --left) {
        auto next = rows_.dueAfter(*head);
        if (head->willDelay || pass.hasEnded(*head)) {
            rows_.unlist(*head);
            settle(pass, *head);
        }
        head = std::move(next);
    }
    return finish(pass);
}

/// An empty payload clears the retained message of its topic.
void SessionState::retain(const MessageView& message, Seq seq, const std::string& token, const Access& access)
{
    const std::string topic(message.recipient);
    if (message.payload.empty())
        return clearRetained(topic);
    if (!retainedOf(queues_.rows(), topic)) {
        ++outlook_.counts.retained;
        rows_.put(outlook_.counts);
    }
    setRetained(queues_.rows(), topic, seq);
    queues_.owners().give({Possession::Retained, topic}, token, access, message.receiveTs);
}

void SessionState::clearRetained(const std::string& topic)
{
    queues_.owners().release({Possession::Retained, topic});
    if (!retainedOf(queues_.rows(), topic))
        return;
    setRetained(queues_.rows(), topic, Seq());
    --outlook_.counts.retained;
    rows_.put(outlook_.counts);
}

void SessionState::removed(const RemovedMessage& message)
{
    if (outlook_.counts.retained > 0 && retainedOf(queues_.rows(), message.recipient) == message.seq)
        clearRetained(message.recipient);
}

} // namespace dsmsg::messaging
