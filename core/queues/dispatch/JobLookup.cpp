// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds one job by the name that a person has for it, and reports on it.
#include <QByteArray>

#include "core/queues/QueueRights.h"
#include "core/queues/dispatch/QueueInspector.h"
#include "core/queues/dispatch/Relatives.h"

namespace dsmsg::queues {

namespace {

std::string percentDecoded(const std::string& text)
{
    return QByteArray::fromPercentEncoding(QByteArray::fromStdString(text)).toStdString();
}

/// The workers of a job get all results of its predecessors. Others get those that they could ask for.
Relatives shownPredecessors(const QueueState& queues, const ShowJob& request, Seq seq, std::uint64_t from,
                            std::size_t limit)
{
    std::size_t bytesLeft = SIZE_MAX;
    Relatives page = predecessorsOf(queues, seq, from, limit, bytesLeft);
    if (!request.principal || request.principal->may(messaging::Act::Consume, request.queue))
        return page;
    for (Relative& job : page.jobs) {
        const QueueHead* head = queues.ledger().find(job.queue);
        if (head == nullptr || !mayFollowJobs(*request.principal, *head))
            job.outcome.clear();
    }
    return page;
}

} // namespace

messaging::Headers spacesNamedIn(const std::string& id)
{
    messaging::Headers readings;
    for (const std::string& text : {id, percentDecoded(id)}) {
        if (const std::size_t slash = text.find('/'); text.starts_with('@') && slash != std::string::npos)
            readings.emplace_back(percentDecoded(text.substr(1, slash - 1)), text.substr(slash + 1));
    }
    return readings;
}

/// People copy ids from two places. The source of a hook shows an id without the hook's id space, and a
/// receiver of webhooks sees "@SPACE/ID", percent-encoded.
messaging::Headers QueueInspector::readingsOf(const ShowJob& request) const
{
    const std::string& id = request.job.msgId;
    const std::string space = request.job.idSpace.value_or("");
    messaging::Headers readings{{space, id}};
    if (space != (request.principal ? request.principal->idSpace : "")) // the client has chosen it
        return readings;
    for (auto& named : spacesNamedIn(id))
        readings.push_back(std::move(named));
    if (traitsOf(request.queue).isPooled()) { // its receivers see the ids of the common space, too
        for (std::string text : {id, percentDecoded(id)})
            readings.emplace_back(std::string(), std::move(text));
    }
    for (const auto& [name, hook] : machine_.access()->hooks()) {
        if (queues_.ledger().takes(request.queue, hook->grants.front().names))
            readings.emplace_back(std::string(hook->idSpace), std::string(id));
    }
    return readings;
}

Seq QueueInspector::newestWithRef(const std::string& queue, const std::string& ref) const
{
    const std::string list = queues_.options().listOfRef(ref);
    auto seq = queues_.options().hasLabels() ? queues_.rows().seqBefore(list, {}) : std::nullopt;
    for (std::size_t left = queues_.limits().slice; seq && left > 0; --left) {
        if (queues_.ledger().takes(queue, queues_.options().recipientIn(list, *seq)))
            return *seq;
        seq = queues_.rows().seqBefore(list, *seq);
    }
    return {};
}

/// A message of another queue counts as one that does not exist.
Result<std::optional<messaging::StoredMessage>> QueueInspector::find(const ShowJob& request)
{
    for (const auto& [space, id] : request.job.seq ? messaging::Headers(1) : readingsOf(request)) {
        const auto seq = request.job.seq ? Result<std::optional<Seq>>(request.job.seq)
                                         : machine_.findId(messaging::hashMessageId(id, space));
        if (!seq)
            return seq.error();
        const Seq wanted = seq->value_or(Seq());
        auto found = reader_.bySeqs({&wanted, 1});
        if (!found)
            return found.error();
        if (!found->empty() && queues_.ledger().takes(request.queue, found->front().message.recipient))
            return std::optional(std::move(found->front()));
    }
    const Seq byRef = request.job.seq ? Seq() : newestWithRef(request.queue, request.job.msgId);
    return byRef ? reader_.bySeq(byRef) : std::optional<messaging::StoredMessage>();
}

void QueueInspector::addHistory(const std::string& queue, Seq seq, JobReport& report) const
{
    report.awaited = awaitedBy(queues_.graph(), report, seq);
    report.flow = queues_.flows().member(queue, seq).value_or(FlowMember()).flow;
    if (report.status == JobStatus::Leased && queues_.flows().stopOf(queue, seq) != Flow::Stop::None)
        report.job.stopping = true;
    report.history = queues_.ledger().histories().find(queue, seq);
    if (report.status != JobStatus::Done && report.status != JobStatus::Failed)
        report.history.result.clear(); // of an earlier run
}

/// Fills in everything except the message and the history.
JobReport QueueInspector::report(const TrackedQueue& queue, Seq seq) const
{
    JobReport report;
    const auto indexed = queues_.index().job(queue, seq);
    if (!indexed) {
        JobEnd end = queues_.ledger().endOf(queue.name, seq);
        report.status = end.status;
        report.job = std::move(end.job);
        return report;
    }
    if (const QueueHead* head = queues_.ledger().find(queue.name))
        report.job = queues_.ledger().job(*head, seq).value_or(Job());
    report.status = indexed->status;
    if (report.status != JobStatus::Dead)
        report.due = indexed->due;
    if (report.status == JobStatus::Leased)
        report.expires = expiryOf(queue.name, report.job);
    return report;
}

QueueInspector::Shown<ShowJob> QueueInspector::relatives(const ShowJob& request, Seq seq) const
{
    JobReport job{std::make_shared<const messaging::StoredMessage>(withOnly(seq))};
    if (request.list == ShowJob::List::Predecessors)
        job.predecessors = shownPredecessors(queues_, request, seq, request.after, relativesMax);
    else
        job.successors = successorsOf(queues_, seq, Seq(request.after), relativesMax, request.principal);
    return {std::move(job)};
}

Result<QueueInspector::Shown<ShowJob>> QueueInspector::answer(const ShowJob& request)
{
    if (auto why = filterDenial(queues_, request.queue, request.principal))
        return Shown<ShowJob>{std::move(*why)};
    // The message has all ids of the predecessors, so their pages are not to read it.
    const auto successor =
        request.list != ShowJob::List::None ? queues_.graph().successor(request.job.seq) : std::nullopt;
    if (successor && queues_.ledger().takes(request.queue, successor->recipient))
        return relatives(request, successor->seq);
    auto found = find(request);
    if (!found)
        return found.error();
    std::optional<messaging::StoredMessage>& stored = *found;
    if (!stored)
        return Shown<ShowJob>{Error{
            Error::Kind::NotFound,
            "this queue has no such job: it was never sent here, or was removed by its ttl, keep_done, retention or a full room"}};
    const Seq wanted = stored->seq;
    if (request.list != ShowJob::List::None)
        return relatives(request, wanted);
    const auto message = std::make_shared<const messaging::StoredMessage>(std::move(*stored));
    return withQueue<ShowJob>(request.queue, [&](TrackedQueue& queue) {
        if (!queue.covers(wanted))
            return Shown<ShowJob>{stillReading(), false};
        JobReport job = report(queue, wanted);
        addHistory(queue.name, wanted, job);
        job.message = message;
        constexpr std::size_t shownMax = 100;
        job.predecessors = shownPredecessors(queues_, request, wanted, 0, shownMax);
        job.successors = successorsOf(queues_, wanted, {}, shownMax, request.principal);
        const QueueHead* head = queues_.ledger().find(queue.name);
        if (head != nullptr && job.status == JobStatus::Ready && !message->message.group.empty() &&
            (head->rule.limitsGroups() || queues_.groups().hasAny(queue.name)))
            job.groupLimit = useOf(queue, message->message.group).limit;
        return Shown<ShowJob>{std::move(job), queue.isExact()};
    });
}

} // namespace dsmsg::queues
