// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/JobAttempts.h"

#include <algorithm>

namespace dsmsg::sim {

using messaging::JobState;
namespace outcomes = messaging::outcomes;

void JobAttempts::onChange(const ClusterView&, const Step& step)
{
    for (const messaging::Job& next : step.change.jobs) {
        const ModelJob* job = step.before.find(next.seq);
        if (job == nullptr)
            continue;
        const std::optional<Duration> ttl = job->message->ttl;
        const std::uint32_t most = job->setting(&messaging::JobOptions::attempts, step.before.rule.attempts);
        if (next.expired && !(ttl && next.at - job->message->receiveTs >= *ttl))
            fail("seq ", next.seq, " expires in entry ", step.entry.index, ", before its ttl has ended");
        if (next.ahead && !job->is(JobState::Leased) && most != 0 && next.attempts >= most)
            fail("entry ", step.entry.index, " hands out seq ", next.seq,
                 " in advance, for its last attempt");
        if (job->isStopping() && next.state != JobState::Cancelled &&
            (next.state != JobState::Leased || !next.stopping))
            fail("seq ", next.seq, " is being cancelled, and entry ", step.entry.index, " lets it go on");
        if (job->is(JobState::Leased) && next.state != JobState::Leased)
            checkEnd(step, *job, next);
    }
    for (const Seq seq : step.change.settled) {
        if (const ModelJob* job = step.before.find(seq))
            checkDone(step, *job);
    }
}

void JobAttempts::checkEnd(const Step& step, const ModelJob& before, const messaging::Job& next)
{
    if (next.failed || next.resent)
        return checkHistory(step, before, {outcomes::failed, outcomes::timedOut});
    if (next.state == JobState::Cancelled)
        return checkHistory(step, before, {outcomes::cancelled});
    const std::uint32_t most = before.setting(&messaging::JobOptions::attempts, step.before.rule.attempts);
    const bool counts = next.attempts == before.record->attempts;
    const bool isLost = next.note.starts_with("its lease ended");
    const bool isLast = (counts && most != 0 && next.attempts >= most) || (isLost && before.record->once);
    if (isLost && counts == before.record->ahead)
        fail("the end of the lease of seq ", next.seq, " in entry ", step.entry.index,
             counts ? " costs an attempt that had not begun" : " costs no attempt");
    if (next.state == JobState::Waiting ? isLast : isLost && !isLast)
        fail("seq ", next.seq, isLast ? " goes on" : " dies", " in entry ", step.entry.index, " after ",
             next.attempts, " of ", most, " attempts");
    if (counts || isLost)
        checkHistory(step, before, {isLost ? outcomes::leaseEnded : outcomes::failed, outcomes::timedOut});
}

void JobAttempts::checkDone(const Step& step, const ModelJob& job)
{
    const std::string& result = model().history(job.seq, step.entry.index).result;
    const auto isReported = [&](const auto& told) {
        return told.second == result && (!job.is(JobState::Leased) || told.first == job.record->lease);
    };
    if (std::ranges::none_of(results_[job.seq], isReported))
        fail("seq ", job.seq, " is done in entry ", step.entry.index, " with the result '", result,
             "', which its worker has not reported");
    if (job.is(JobState::Leased) &&
        (job.record->attempts > 1 || model().history(job.seq, step.entry.index) != messaging::JobHistory()))
        checkHistory(step, job, {outcomes::done});
}

void JobAttempts::checkHistory(const Step& step, const ModelJob& job,
                               std::initializer_list<std::string_view> outcomes)
{
    const auto tells = [&](const messaging::JobNote& note) {
        return note.seq == job.seq && note.attempt && note.attempt->number == job.record->attempts &&
               note.attempt->worker == job.record->note && note.attempt->began == job.record->at &&
               std::ranges::count(outcomes, note.attempt->outcome) > 0;
    };
    if (std::ranges::none_of(step.change.notes, tells))
        fail("attempt ", job.record->attempts, " of seq ", job.seq, " ends in entry ", step.entry.index,
             ", and its history does not say how");
}

} // namespace dsmsg::sim
