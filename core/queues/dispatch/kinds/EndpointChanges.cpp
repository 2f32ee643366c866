// SPDX-License-Identifier: GPL-3.0-or-later
//
// Creates and changes endpoints, and says which requests of queues apply to them.
#include "core/queues/dispatch/QueueDispatcher.h"

namespace dsmsg::queues {

using messaging::Endpoint;

namespace {

constexpr std::chrono::hours usualEndpointOverlap{24};
constexpr std::size_t previousSecretsMax = 3;

/// Keeps the secret of `before` for the overlap, if `after` has another one.
void rotateSecret(const Endpoint& before, Endpoint& after, std::optional<Duration> overlap, UnixTime now)
{
    if (after.secret != before.secret) {
        after.previous.resize(
            after.previousEnds > now ? std::min(after.previous.size(), previousSecretsMax - 1) : 0);
        after.previous.insert(after.previous.begin(), before.secret);
        after.previousEnds = now + overlap.value_or(usualEndpointOverlap);
    } else if (overlap && after.previousEnds > now) {
        after.previousEnds = now + *overlap;
    }
    if (after.previousEnds <= now || after.sign != before.sign || !after.signsWithSeveral()) {
        after.previous.clear();
        after.previousEnds = {};
    }
}

/// A deliverer that has met nodes of release 1.0 has left an ordinary queue of that name, which can be
/// forgotten.
std::optional<Error> poolDenial(const QueueRequest& request)
{
    const auto* settle = std::get_if<SettleJobs>(&request);
    const auto* purge = std::get_if<PurgeQueue>(&request);
    if (std::holds_alternative<TakeJobs>(request) || (settle != nullptr && settle->send.empty()) ||
        (purge != nullptr && purge->what == PurgeQueue::What::Queue))
        return std::nullopt;
    return Error{
        Error::Kind::Refused,
        "this name stands for all endpoints, and only hands out and settles their jobs; name one endpoint"};
}

} // namespace

std::optional<Error> QueueDispatcher::endpointDenial(const QueueRequest& request) const
{
    const std::string& queue = queueOf(request);
    if (queue == messaging::endpointPool)
        return poolDenial(request);
    const auto* change = std::get_if<ChangeQueue>(&request);
    const auto* settle = std::get_if<SettleJobs>(&request);
    const QueueHead* head = queues_.ledger().find(queue);
    if (head == nullptr)
        return change != nullptr && change->endpoint && !change->endpoint->firstSecret.empty()
                   ? std::nullopt
                   : std::optional(noSuchEndpoint(queue));
    if (std::holds_alternative<TakeJobs>(request) || std::holds_alternative<ChangeSchedule>(request) ||
        (settle != nullptr && !settle->isTest()) || (change != nullptr && change->setsFilter()))
        return Error{Error::Kind::Refused, "this queue belongs to an endpoint; see dsmsg endpoint --help"};
    if (settle != nullptr && head->rule.paused)
        return Error{Error::Kind::Refused, "the endpoint is paused or disabled; resume it first"};
    // A token that has lost a right can still narrow its endpoint, or remove it.
    return change != nullptr || std::holds_alternative<PurgeQueue>(request)
               ? std::nullopt
               : filterDenial(queues_.ledger(), queue, principal_);
}

/// A token that has only expired keeps its endpoints, because a portal gives its customers short-lived ones.
std::string QueueDispatcher::whyNotOwn(const std::string& owner, const QueueRule& rule) const
{
    if (owner.empty())
        return {};
    const messaging::TokenPtr token = machine_.access()->named(owner);
    return token ? whyNotReadJobs(*token, rule) : "its token \"" + owner + "\" is revoked";
}

Result<QueueRule> QueueDispatcher::ruleOfEndpoint(const Decision& decision, const ChangeQueue& request) const
{
    const EndpointChange change = request.endpoint.value_or(EndpointChange());
    const bool creates = !change.firstSecret.empty();
    const QueueRule& known = decision.rule();
    const Endpoint before = known.isEndpoint()
                                ? Endpoint::decoded(known.endpoint)
                                : Endpoint{.secret = change.firstSecret, .created = time_.stamp};
    QueueRule rule = request.rule.appliedTo(creates ? messaging::usualEndpointRule(request.queue) : known);
    Endpoint endpoint = change.settings.appliedTo(before);
    if (std::string flaw = messaging::flawOf(endpoint, rule); !flaw.empty())
        return Error{Error::Kind::Invalid, std::move(flaw)};
    const bool isLimited = principal_ && !principal_->administers();
    if (std::string why = isLimited ? whyNotReadJobs(*principal_, rule) : ""; !why.empty())
        return Error{Error::Kind::Forbidden, std::move(why)};
    if (isLimited && rule.backoff != known.backoff &&
        std::ranges::any_of(rule.backoff, [](Duration pause) { return pause < std::chrono::seconds(1); }))
        return Error{Error::Kind::Forbidden, "a backoff below a second needs the right administer"};
    if (!rule.paused)
        rule.disabled.clear();
    if (!creates)
        rotateSecret(before, endpoint, change.overlap, time_.stamp);
    const bool redirects = endpoint.url != before.url || rule.filters != known.filters;
    const bool resumes = known.paused && !rule.paused;
    if ((redirects && isLimited) || ((redirects || resumes) && !whyNotOwn(endpoint.owner, rule).empty()))
        endpoint.owner = isLimited ? principal_->name : std::string();
    rule.endpoint = endpoint.encoded();
    if (creates && decision.head != nullptr && rule != known) // else the first answer was lost
        return Error{Error::Kind::Refused,
                     "there is an endpoint of this name already; change or remove it, or take another name"};
    return rule;
}

/// The filters tell which messages behind the position are jobs. So each open job gets a record, and the
/// position moves to the end, before they change.
Result<std::optional<Reply>> QueueDispatcher::pinJobs(Decision& decision, const QueueRule& rule,
                                                      ChangeQueue request)
{
    constexpr std::size_t bytesPerWork = 1024;
    if (const auto prepared = prepare(decision); !prepared)
        return prepared.error();
    decision.isExclusive = true;
    while (decision.tracked->current && hasTime()) {
        const auto job = queues_.index().jobAfter(*decision.tracked, request.sweep.through);
        if (!job)
            return std::optional<Reply>();
        request.sweep.through = job->seq;
        used_.work += 2 + job->bytes / bytesPerWork;
        const auto read = reader_.bySeqs({&job->seq, 1});
        if (!read)
            return read.error();
        if (read->empty() || rule.firstMatch(read->front().message.recipient)) {
            if (!job->recorded)
                record(decision, {.seq = job->seq, .at = job->due, .note = {}});
        } else if (request.endpoint && request.endpoint->dropsUnmatched) {
            drop(decision, job->seq);
        } else {
            return std::optional(Reply{
                When::Now,
                Error{
                    Error::Kind::Refused,
                    "the endpoint has waiting or dead events that the new filters do not match; have them delivered first, or give them up with drop_unmatched (--drop-unmatched)"}});
        }
    }
    return std::optional(
        Reply{decision.change.empty() ? When::NextBatch : When::Applied, {}, std::move(request)});
}

Result<Reply> QueueDispatcher::changeEndpoint(Decision& decision, const ChangeQueue& request)
{
    if (request.applied)
        return hastenRetries(decision, request);
    const auto rule = ruleOfEndpoint(decision, request);
    if (!rule)
        return Reply{When::Now, rule.error()};
    const bool refilters = decision.head != nullptr && rule->filters != decision.rule().filters;
    if (refilters) {
        auto pinned = pinJobs(decision, *rule, request);
        if (!pinned)
            return pinned.error();
        if (std::optional<Reply>& reply = *pinned)
            return std::move(*reply);
    }
    if (refilters || (decision.head == nullptr && !request.fromFirst))
        decision.change.through = machine_.applied().lastSeq;
    setRule(decision, *rule);
    const bool resumes = request.rule.gives(request.rule.values.paused) && !rule->paused;
    if (decision.head == nullptr || !(resumes || rule->startsAfresh(decision.rule())))
        return Reply{When::Applied, *rule};
    return Reply{
        When::Applied, {}, ChangeQueue{.queue = request.queue, .principal = principal_, .applied = true}};
}

} // namespace dsmsg::queues
