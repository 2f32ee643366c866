// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/concerns/Judgement.h"

#include "core/api/concerns/RoomJudgement.h"
#include "core/mqtt/Broker.h"

namespace dsmsg::api {

namespace {

using Trouble = Concern::Kind;

constexpr std::uint64_t failedAttemptsMin = 3;
constexpr std::uint64_t endpointFailuresMin = 2;
constexpr std::chrono::minutes oldJobAge{15};
constexpr std::uint64_t unreadMin = 1000;
constexpr std::chrono::seconds unreadAgeMin{60};
constexpr std::uint64_t hookRefusalsMin = 3;
constexpr std::chrono::hours hookRefusalLasts{1};
constexpr std::chrono::hours deviceLossLasts{1};

std::uint64_t waitingIn(const queues::QueueSummary& queue)
{
    return queue.ready + queue.blocked - std::min(queue.blocked, queue.awaiting);
}

/// Returns true if a concern about the endpoint already explains its backlog.
bool judgeEndpoint(const queues::QueueSummary& queue, std::vector<Concern>& all)
{
    const std::string name(messaging::endpointNameOf(queue.queue));
    const std::uint64_t open = waitingIn(queue) + queue.delayed + queue.leased;
    const messaging::EndpointHealth& health = queue.health;
    if (queue.dead > 0)
        all.push_back({Trouble::FailedEvents, name, queue.dead});
    if (queue.totals.expired > 0 && (queue.rule.paused || !queue.rule.disabled.empty()))
        all.push_back({Trouble::LostEvents, name, queue.totals.expired});
    if (queue.rule.disabled.ends_with(messaging::adviceForOrphan))
        all.push_back({Trouble::DisabledEndpoint,
                       name,
                       open,
                       {},
                       queue.rule.disabled,
                       "dsmsg endpoint remove NAME, or dsmsg token orphans ID with --to or --purge"});
    else if (!queue.rule.disabled.empty())
        all.push_back({Trouble::DisabledEndpoint, name, open, {}, queue.rule.disabled});
    else if (!queue.rule.paused && open > 0 && health.failures >= endpointFailuresMin)
        all.push_back({Trouble::FailingEndpoint,
                       name,
                       health.failures,
                       {},
                       health.lastStatus != 0 ? "it has answered with " + std::to_string(health.lastStatus)
                                              : "it has not answered"});
    return !queue.rule.disabled.empty() || (health.failures > 0 && !queue.rule.paused);
}

void judgeBacklog(const queues::QueueSummary& queue, std::uint64_t growth, std::vector<Concern>& all)
{
    if (waitingIn(queue) == 0)
        return;
    if (queue.rule.paused)
        all.push_back({Trouble::Paused, queue.queue, waitingIn(queue)});
    else if (growth > 0)
        all.push_back({Trouble::GrowingBacklog, queue.queue, growth});
    else if (queue.oldestAge >= oldJobAge)
        all.push_back({Trouble::OldJobs, queue.queue, waitingIn(queue), queue.oldestAge});
}

void judgeQueues(const front::QueueSurvey& survey, std::vector<Concern>& all)
{
    Concern undelivered{Trouble::NoDeliverer, {}};
    for (std::size_t i = 0; i < survey.queues.size(); ++i) {
        const queues::QueueSummary& queue = survey.queues[i];
        const front::QueueTrend& trend = survey.trends[i];
        const bool isEndpoint = queue.rule.isEndpoint();
        const bool isExplained = isEndpoint && judgeEndpoint(queue, all);
        if (!isEndpoint && queue.dead > 0)
            all.push_back({Trouble::DeadJobs, queue.queue, queue.dead});
        if (queue.held > 0)
            all.push_back({Trouble::HeldJobs, queue.queue, queue.held});
        if (const queues::FailureStreak& streak = queue.failing; streak.jobs > 0)
            all.push_back({Trouble::FailingJobs,
                           queue.queue,
                           streak.jobs,
                           {},
                           streak.name.empty() ? "its latest jobs have failed"
                                               : "the latest jobs named \"" + streak.name + "\" have failed",
                           "dsmsg job list QUEUE --state failed shows the reasons; rerun or cancel "
                           "them"});
        else if (!isEndpoint && !queue.rule.paused && trend.failures >= failedAttemptsMin)
            all.push_back({Trouble::FailingJobs, queue.queue, trend.failures});
        if (queue.lateSchedules > 0)
            all.push_back({Trouble::LateSchedules, queue.queue, queue.lateSchedules});
        if (queue.withheld > 0)
            all.push_back({Trouble::WithheldJobs, queue.queue, queue.withheld});
        // The age of the oldest job is checked too: unlike the idle time, it survives an election, and is
        // right for a new queue.
        if (!survey.unattended.contains(queue.queue) || queue.oldestAge < front::WorkSurvey::idleMax) {
            if (!isExplained)
                judgeBacklog(queue, trend.growth, all);
        } else if (isEndpoint) {
            undelivered.count += waitingIn(queue);
            undelivered.time = std::max(undelivered.time, queue.oldestAge);
        } else {
            all.push_back({Trouble::NoWorker, queue.queue, waitingIn(queue), queue.oldestAge});
        }
    }
    if (undelivered.count > 0)
        all.push_back(undelivered);
}

void judgeBridges(const messaging::BridgeRegistry::Bridges& bridges, UnixTime now, std::vector<Concern>& all)
{
    for (const auto& [name, bridge] : bridges) {
        if (bridge.lost > 0)
            all.push_back({Trouble::LostMessages, name, bridge.lost, {}, bridge.loss});
        if (!bridge.works(now))
            all.push_back({Trouble::StuckBridge,
                           name,
                           1,
                           {},
                           bridge.trouble.empty() ? "it does not report" : bridge.trouble});
        else if (bridge.setAside > 0)
            all.push_back({Trouble::SetAside, name, bridge.setAside});
    }
}

void judgeInboxes(front::WorkSurvey& survey, Concerns& concerns)
{
    const auto inboxes = survey.inboxes(unreadMin);
    if (!inboxes) {
        concerns.problem = inboxes.error().text;
        return;
    }
    for (const front::SurveyedInbox& inbox : *inboxes) {
        if (inbox.oldest >= unreadAgeMin)
            concerns.all.push_back({Trouble::InboxBehind, inbox.name, inbox.waiting, inbox.oldest});
    }
}

/// Adds a concern for each hook whose requests this node keeps refusing. New settings end the concern, and so
/// does an event stored by any node, because the source may deliver to another node next time.
void judgeHooks(const Services& services, front::WorkSurvey& survey, std::vector<Concern>& all)
{
    for (const auto& [name, token] : services.front.authenticator().access().hooks()) {
        HookCount& count = services.countOf(*token);
        const HookCount::Streak& streak = count.streak;
        if (streak.refusals < hookRefusalsMin || !count.lastRefusal)
            continue;
        const auto hasStored = survey.hasSent(token->name, streak.lastSeq);
        if ((hasStored && *hasStored) || streak.by->hook != token->hook ||
            services.clock.now() - streak.last > hookRefusalLasts)
            count.streak = {};
        else
            all.push_back({Trouble::RefusingHook,
                           std::string(token->hookName()),
                           streak.refusals,
                           {},
                           count.lastRefusal->reason});
    }
}

/// Adds a concern for each hook whose recipient is open to other senders, unless somebody has chosen that.
void judgeForgeableHooks(const messaging::Access& access, std::vector<Concern>& all)
{
    for (const auto& [name, token] : access.hooks()) {
        if (token->reach.empty() && !access.exclusiveHookOf(token->grants.front().names))
            all.push_back({Trouble::ForgeableHook, std::string(token->hookName()), 1});
    }
}

/// Whether the reach of the incident's user still keeps its topic from it.
bool isStillWithheld(const mqtt::Incident& incident, const messaging::Access& access)
{
    const messaging::TokenPtr user = access.named(std::string(messaging::userPrefix) + incident.user);
    return user && user->isMqttOnly(messaging::Act::Subscribe, incident.topic);
}

/// Adds the concerns about MQTT clients, one of each kind, because anyone can make up client ids. A concern
/// names its worst client only to administrators, who alone may see client ids.
void judgeDevices(const Services& services, bool mayKnow, std::vector<Concern>& all)
{
    struct Rule
    {
        Trouble kind;
        std::uint64_t streakMin;
        std::vector<const mqtt::Incident*> found{};
    };
    constexpr std::size_t strangersMin = 10; // catches a program that uses a new client id each time
    constexpr std::chrono::seconds strangersWithin{60};
    Rule refused{Trouble::RefusedDevices, 3};
    Rule denied{Trouble::DeniedDevices, 3};
    Rule reconnecting{Trouble::ReconnectingDevices, 5};
    Rule behind{Trouble::DevicesBehind, 1};
    Rule rejected{Trouble::RejectedMessages, 1};
    Rule withheld{Trouble::WithheldMessages, 1};
    std::vector<const mqtt::Incident*> strangers;
    const Instant now = services.clock.now();
    for (const mqtt::Incident& one : services.broker.incidents().all()) {
        if (now - one.when > deviceLossLasts)
            break;
        if (one.kind == mqtt::Incident::missed)
            behind.found.push_back(&one);
        if (one.kind == mqtt::Incident::rejected)
            rejected.found.push_back(&one);
        if (one.kind == mqtt::Incident::withheld &&
            isStillWithheld(one, services.front.authenticator().access()))
            withheld.found.push_back(&one);
        if (one.isLoss() || now - one.when > mqtt::Incident::streakLastsMax)
            continue;
        Rule& rule = one.kind == "refused" ? refused : one.kind == "dropped" ? denied : reconnecting;
        if (one.streak >= rule.streakMin && one.goesOn(now))
            rule.found.push_back(&one);
        else if (&rule == &refused && one.streak > 0 && now - one.when <= strangersWithin)
            strangers.push_back(&one);
    }
    if (strangers.size() >= strangersMin)
        refused.found.insert(refused.found.end(), strangers.begin(), strangers.end());
    for (const Rule* rule : {&refused, &denied, &reconnecting, &behind, &rejected, &withheld}) {
        if (rule->found.empty())
            continue;
        const mqtt::Incident& worst = *std::ranges::max(rule->found, {}, &mqtt::Incident::streak);
        std::string reason = worst.reason;
        if (worst.client.empty() && worst.isLoss())
            reason += " (the client has no id; it is " + (worst.user.empty() ? "" : worst.user + ' ') +
                      "at " + worst.address + ')';
        all.push_back(
            {rule->kind, mayKnow ? worst.client : "", rule->found.size(), {}, mayKnow ? reason : ""});
    }
}

/// Only an administrator gets the names of the first few.
void judgeUsers(const Services& services, const messaging::Token* viewer, bool hasQueues,
                std::vector<Concern>& all)
{
    constexpr std::size_t namedMax = 5;
    constexpr std::size_t searchedMax = 10'000;
    const messaging::Access& access = services.front.authenticator().access();
    if (access.farReachingUsers() == 0 || (!hasQueues && access.hooks().empty()))
        return;
    std::string names;
    messaging::TokenPtr user = viewer != nullptr && viewer->administers() ? access.users().from({}) : nullptr;
    for (std::size_t named = 0, left = searchedMax; user && named < namedMax && left > 0; --left) {
        if (user->mayReachTooFar())
            names.append(named++ == 0 ? "'" : ", '").append(user->userName()).append("'");
        user = access.users().from(user->name + '\0');
    }
    all.push_back({Trouble::FarReachingUsers,
                   {},
                   access.farReachingUsers(),
                   {},
                   names.empty() ? names : "such as " + names});
}

/// What a judgement takes from the status of the node.
struct StatusFindings
{
    StatusFindings(const node::NodeStatus& node, std::span<const Bound> bounds,
                   const messaging::Token* viewer)
        : all(judgeCluster(node, bounds, viewer))
        , bridges(node.bridges)
        , hasQueues(node.stocks.queues > 0)
    {
        if (node.room)
            judgeRoom(*node.room, viewer, all);
        for (const messaging::QuotaUse& use : node.fullQuotas)
            all.push_back(concernAboutQuota(use));
    }

    std::vector<Concern> all;
    replica::GetBridges::Answer bridges;
    bool hasQueues;
};

Concerns conclude(const Services& services, const StatusFindings& findings, const front::Client::Work& work,
                  const messaging::Token* viewer, bool seesDevices)
{
    Concerns concerns{work.queues->leads, work.queues->problem, findings.all};
    if (concerns.leads) {
        judgeQueues(*work.queues, concerns.all);
        judgeBridges(*findings.bridges, services.clock.wall(), concerns.all);
        judgeInboxes(*work.survey, concerns);
    }
    judgeHooks(services, *work.survey, concerns.all);
    judgeForgeableHooks(services.front.authenticator().access(), concerns.all);
    judgeDevices(services, seesDevices, concerns.all);
    judgeUsers(services, viewer, findings.hasQueues, concerns.all);
    std::ranges::sort(concerns.all, [](const Concern& a, const Concern& b) {
        return std::tie(a.kind, b.count, a.name) < std::tie(b.kind, a.count, b.name);
    });
    return concerns;
}

} // namespace

void judge(const Caller& caller, const node::NodeStatus& node, std::span<const Bound> bounds,
           front::Then<Concerns> then)
{
    const messaging::Token* viewer = caller.client.principal().token().get();
    caller.client.surveyWork([caller, viewer, findings = StatusFindings(node, bounds, viewer),
                              then = std::move(then)](front::Outcome<front::Client::Work> outcome) {
        if (auto* failure = std::get_if<front::Failure>(&outcome))
            return then(std::move(*failure));
        then(conclude(caller.services, findings, std::get<front::Client::Work>(outcome), viewer,
                      seesDevices(caller)));
    });
}

Concerns judgeForHistory(const Services& services, front::WorkSurvey& survey, const node::NodeStatus& node,
                         bool isCurrent)
{
    const messaging::Token observer;
    const front::QueueSurvey none;
    const front::QueueSurvey* queues = isCurrent ? survey.latest() : nullptr;
    return conclude(services, {node, boundsOf(node, services, survey.reader()), &observer},
                    {&survey, queues != nullptr ? queues : &none}, &observer, true);
}

bool seesDevices(const Caller& caller)
{
    return !caller.client.principal().refusal(front::operations::listClients, {});
}

} // namespace dsmsg::api
