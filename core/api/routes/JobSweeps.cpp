// SPDX-License-Identifier: GPL-3.0-or-later
//
// The operators' routes that change many jobs of a queue (QUEUES.md): revive, purge, cancel and rerun them.
#include <array>

#include "core/api/QueryFlag.h"
#include "core/api/json/QueueJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Queue.h"
#include "core/api/routes/Steering.h"

namespace dsmsg::api {

namespace {

/// Refuses an empty text that selects jobs: it would match all, and may come from an unset variable in a
/// script.
std::optional<Refusal> emptySelector(std::string_view name, bool given, const std::string& text)
{
    if (!given || !text.empty())
        return std::nullopt;
    return Refusal{400, std::string(name) + " is empty; leave it out to mean all " +
                            (name == "reason" ? "dead jobs" : "jobs")};
}

/// The members by which all bodies here select jobs. They come first in each list of names.
std::optional<Refusal> readSelectors(std::span<const std::string_view> names,
                                     std::span<const JsonValue> values, std::string& reason,
                                     queues::JobLabels& labels)
{
    const std::array texts{&reason, &labels.name, &labels.ref};
    std::optional<Refusal> refusal;
    for (std::size_t i = 0; i < texts.size() && !refusal; ++i) {
        refusal = readText(names[i], values[i],
                           i == 0 ? messaging::reasonBytesMax : messaging::jobNameBytesMax, *texts[i]);
        if (!refusal)
            refusal = emptySelector(names[i], !values[i].missing(), *texts[i]);
    }
    return refusal;
}

std::optional<Refusal> readRevival(const Request& request, const Caller& caller, queues::ReviveJobs& revive)
{
    constexpr std::array<std::string_view, 5> names{"reason", "name", "ref", "which", "seqs"};
    std::array<JsonValue, names.size()> values;
    const JsonValue& which = values[3];
    const JsonValue& seqs = values[4];
    auto refusal = changeRefusal(request, caller);
    if (!refusal && !request.body.empty())
        refusal = readArguments(request.body, caller.limits(), names, values);
    if (!refusal)
        refusal = readSelectors(names, values, revive.reason, revive.labels);
    if (which.raw == R"("retrying")")
        revive.which = queues::ReviveJobs::Which::Retrying;
    else if (!refusal && !which.missing() && which.raw != R"("dead")")
        refusal = Refusal{400, R"(which must be "dead" or "retrying")"};
    if (refusal || seqs.missing())
        return refusal;
    bool sound = seqs.kind == JsonKind::Array;
    if (sound) {
        forEachElement(seqs.raw, [&](const JsonValue& element) {
            revive.seqs.emplace_back(decodeCounter(element.raw).value_or(0));
            sound = revive.seqs.back() && revive.seqs.size() <= messaging::changesMax;
            return sound;
        });
    }
    if (sound && !revive.seqs.empty())
        return std::nullopt;
    return Refusal{400, "seqs must be an array of the seqs of 1 to " + std::to_string(messaging::changesMax) +
                            " jobs; leave it out to revive all"};
}

std::optional<Refusal> readJobsChange(const Request& request, const Caller& caller,
                                      queues::ChangeJobs& change)
{
    using messaging::JobStatus;
    constexpr std::array<std::string_view, 5> names{"reason", "name", "ref", "do", "state"};
    std::array<JsonValue, names.size()> values;
    const JsonValue& action = values[3];
    const JsonValue& state = values[4];
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readArguments(request.body, caller.limits(), names, values);
    if (!refusal)
        refusal = readSelectors(names, values, change.reason, change.labels);
    if (refusal)
        return refusal;
    change.cancels = action.raw == R"("cancel")";
    if (!change.cancels && action.raw != R"("rerun")")
        return Refusal{400, R"(do must be "cancel" or "rerun")"};
    if (state.kind == JsonKind::String)
        change.status = named<JobStatus>(statusNames, decodeString(state.raw).value_or(""));
    const bool fits = change.status &&
                      (change.cancels ? change.status <= JobStatus::Dead || change.status == JobStatus::Failed
                                      : change.status >= JobStatus::Dead);
    if (!state.missing() && !fits)
        return Refusal{
            400, change.cancels
                     ? "the state of jobs to cancel must be ready, delayed, blocked, leased, dead or failed"
                     : "the state of jobs to rerun must be dead, failed, cancelled, purged or done"};
    if (!change.labels.areGiven() && change.status != JobStatus::Failed)
        return Refusal{400, R"(select the jobs by name, by ref, or by the state "failed")"};
    return change.status ? unlessListed(*change.status, change.labels) : std::nullopt;
}

} // namespace

std::optional<Refusal> readLabels(const Query& query, queues::JobLabels& labels)
{
    labels = {std::string(query.find("name").value_or("")), std::string(query.find("ref").value_or(""))};
    const auto refusal = emptySelector("name", query.find("name").has_value(), labels.name);
    return refusal ? refusal : emptySelector("ref", query.find("ref").has_value(), labels.ref);
}

std::optional<Refusal> unlessListed(messaging::JobStatus status, const queues::JobLabels& labels)
{
    if (status != messaging::JobStatus::Purged || labels.name.empty() || !labels.ref.empty())
        return std::nullopt;
    return Refusal{400, "purged jobs are not listed by name; select them by ref, or list all purged jobs"};
}

void reviveJobs(const Request& request, const Caller& caller)
{
    queues::ReviveJobs revive{request.segment, {}};
    if (const auto refusal = readRevival(request, caller, revive))
        return caller.refuse(*refusal);
    caller.administer(request, std::move(revive), CountedAs{"revived"});
}

void changeJobs(const Request& request, const Caller& caller)
{
    queues::ChangeJobs change{request.segment};
    if (const auto refusal = readJobsChange(request, caller, change))
        return caller.refuse(*refusal);
    caller.administer(request, std::move(change), CountedAs{"changed"});
}

void purgeQueue(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    const auto only = query ? query->find("only") : std::nullopt;
    const auto reason = query ? query->find("reason") : std::nullopt;
    queues::PurgeQueue purge{request.segment, queues::PurgeQueue::What::All,
                             std::string(reason.value_or(""))};
    if (const auto refusal = query ? readLabels(*query, purge.labels) : std::nullopt)
        return caller.refuse(*refusal);
    if (only && *only != "dead")
        return caller.refuse({400, "only must be dead; leave it out to purge all jobs"});
    if (reason && !only)
        return caller.refuse({400, "reason selects only dead jobs; add only=dead"});
    if (purge.labels.areGiven() && !only)
        return caller.refuse({400, "name and ref select only dead jobs; add only=dead, or cancel the jobs"});
    if (const auto refusal = emptySelector("reason", reason.has_value(), purge.reason))
        return caller.refuse(*refusal);
    bool removes = false;
    if (const auto refusal = query ? readQueryFlag(*query, "forget", removes) : std::nullopt)
        return caller.refuse(*refusal);
    if (only && removes)
        return caller.refuse({400, "forget removes the queue with all its jobs; leave only out"});
    if (only)
        purge.what = queues::PurgeQueue::What::Dead;
    else if (removes)
        purge.what = queues::PurgeQueue::What::Queue;
    caller.administer(request, std::move(purge), CountedAs{"settled"});
}

} // namespace dsmsg::api
