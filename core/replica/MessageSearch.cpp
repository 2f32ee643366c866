// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/MessageSearch.h"

#include <set>

#include "core/messaging/sessions/Steps.h"
#include "core/queues/QueueRights.h"
#include "core/replica/State.h"

namespace dsmsg::replica {

namespace {

std::vector<messaging::IdHash> hashesInAllSpaces(const std::string& id, const messaging::Access& access)
{
    std::set<std::string> spaces{{}, std::string(messaging::mqttIdSpace)};
    for (const auto* tokens : {&access.all(), &access.hooks()}) {
        for (const auto& [name, token] : *tokens)
            spaces.insert(token->idSpace);
    }
    std::vector<messaging::IdHash> hashes;
    hashes.reserve(spaces.size());
    for (const std::string& space : spaces)
        hashes.push_back(messaging::hashMessageId(id, space));
    for (const auto& [space, bare] : queues::spacesNamedIn(id))
        hashes.push_back(messaging::hashMessageId(bare, space));
    return hashes;
}

/// The message's state as a job of this queue. None: it is no such job, or the index has not reached it yet.
std::optional<FoundMessage::AsJob> stateAsJob(const queues::QueueState& queues, const queues::QueueHead& head,
                                              Seq seq, UnixTime now)
{
    using messaging::JobStatus;
    const auto tracked = queues.index().all().find(head.name);
    if (seq <= head.beganAfter || tracked == queues.index().all().end() || !tracked->second.covers(seq))
        return std::nullopt;
    if (const auto open = queues.index().job(tracked->second, seq)) {
        const messaging::Job job = queues.ledger().job(head, seq).value_or(messaging::Job());
        // The index of a follower moves on only with the next message.
        const JobStatus status =
            open->status == JobStatus::Delayed && open->due <= now ? JobStatus::Ready : open->status;
        return FoundMessage::AsJob{head.name, status, job.attempts, queues::awaitsRetry(status, job)};
    }
    const queues::JobEnd end = queues.ledger().endOf(head.name, seq);
    return FoundMessage::AsJob{head.name, end.status, end.job.attempts};
}

FoundMessage withItsJobs(const queues::QueueState& queues, const messaging::StoredMessage& stored,
                         const messaging::TokenPtr& principal, UnixTime now)
{
    const messaging::Message& message = stored.message;
    FoundMessage found{stored.seq, message.msgId, message.idSpace, message.sender, message.recipient};
    queues.ledger().forEachQueueOf(message.recipient, [&](const queues::QueueHead& head) {
        if (found.hasMoreJobs || (principal && !mayFollowJobs(*principal, head)))
            return;
        if (found.jobs.size() == FoundMessage::jobsMax)
            found.hasMoreJobs = true;
        else if (auto job = stateAsJob(queues, head, stored.seq, now))
            found.jobs.push_back(std::move(*job));
    });
    return found;
}

} // namespace

Result<FoundMessages> findMessages(State& state, const FindMessages& request, UnixTime now)
{
    constexpr std::size_t readBytesMax = std::size_t{8} << 20;
    const messaging::StateMachine& machine = state.machine();
    std::set<Seq> seqs(request.seqs.begin(), request.seqs.end());
    if (!request.msgId.empty()) {
        const auto known = machine.findIds(hashesInAllSpaces(request.msgId, *machine.access()));
        if (!known)
            return known.error();
        for (const std::optional<Seq>& seq : *known) {
            if (seq)
                seqs.insert(*seq);
        }
    }
    FoundMessages found;
    std::size_t bytes = 0;
    for (const Seq seq : seqs) {
        const auto read = state.find(seq);
        if (!read)
            return read.error();
        const std::optional<messaging::StoredMessage>& stored = *read;
        if (!stored || stored->expired ||
            (request.principal && !request.principal->mayRead(stored->message.recipient)))
            continue;
        found.more = found.messages.size() == FindMessages::most || bytes >= readBytesMax;
        if (found.more)
            break;
        bytes += stored->message.payload.size();
        found.messages.push_back(withItsJobs(machine.queues(), *stored, request.principal, now));
    }
    if (auto health = machine.queues().health(); !health)
        return health.error();
    return found;
}

} // namespace dsmsg::replica
