// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds a job by the name that a person has for it, and the jobs of a queue's last attempts.
#include <QByteArray>

#include "core/queues/dispatch/QueueInspector.h"

namespace dsmsg::queues {

namespace {

std::string percentDecoded(const std::string& text)
{
    return QByteArray::fromPercentEncoding(QByteArray::fromStdString(text)).toStdString();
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

/// A page of the queue's last attempts. Those of removed messages are missing: their histories are gone.
Result<JobPage> QueueInspector::attemptPage(const TrackedQueue& queue, const ShowJobs& request)
{
    constexpr std::size_t readBytesMax = std::size_t{16} << 20;
    JobPage page;
    const QueueHead* head = queues_.ledger().find(queue.name);
    if (head == nullptr)
        return page;
    std::size_t bytes = 0;
    std::uint64_t number = request.after.empty() ? head->health.attempts : messaging::numberIn(request.after);
    for (; const auto listed = queues_.ledger().listedAttempt(*head, number); --number) {
        JobReport job = report(queue, listed->first);
        job.history = queues_.ledger().histories().find(queue.name, listed->first);
        std::erase_if(job.history.attempts, [&, ended = listed->second](const Attempt& attempt) {
            return attempt.ended != ended || (request.attempts == ShowJobs::Attempts::Failed &&
                                              attempt.outcome == messaging::outcomes::done);
        });
        if (job.history.attempts.empty())
            continue;
        if (page.jobs.size() == request.limit || bytes >= readBytesMax) {
            page.next = JobIndex::placeOf(Seq(number));
            break;
        }
        auto found = reader_.bySeq(listed->first);
        if (!found)
            return found.error();
        if (std::optional<messaging::StoredMessage>& stored = *found;
            stored && (!request.principal || stored->message.recipient == queue.name ||
                       request.principal->mayRead(stored->message.recipient))) {
            bytes += std::exchange(stored->message.payload, "null").size();
            stored->message.headers.clear();
            job.message = std::make_shared<const messaging::StoredMessage>(std::move(*stored));
            page.jobs.push_back(std::move(job));
        }
    }
    return page;
}

} // namespace dsmsg::queues
