// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Linker.h"

#include <algorithm>

#include "core/base/Sort.h"
#include "core/queues/QueueRights.h"

namespace dsmsg::queues {

namespace {

std::string inQuotes(const std::string& name)
{
    return '"' + name + '"';
}

} // namespace

void Linker::refuse(Error::Kind kind, const std::string& why)
{
    if (!refusal_ && committed_ == nullptr)
        refusal_ = Error{kind, why + ". Nothing was stored"};
}

Result<void> Linker::findNew()
{
    std::vector<messaging::IdHash> ids;
    ids.reserve(sent_.size());
    for (std::size_t i = 0; i < sent_.size(); ++i)
        ids.push_back(messaging::hashMessageId(sent_[i].msgId, request_.send[i].idSpace));
    const auto known = batch_.machine().findIds(ids);
    if (!known)
        return known.error();
    for (std::size_t i = 0; i < sent_.size(); ++i) {
        if (!(*known)[i])
            new_.try_emplace({request_.send[i].idSpace, request_.send[i].msgId}, i);
    }
    return {};
}

std::optional<std::size_t> Linker::positionOf(const std::string& id, const messaging::Draft& successor) const
{
    const auto found = new_.find({successor.idSpace, id});
    return found != new_.end() ? std::optional(found->second) : std::nullopt;
}

bool Linker::isStaged(const std::string& id) const
{
    return request_.part && committed_ == nullptr &&
           !std::ranges::binary_search(request_.part->outsideIds, id);
}

std::string Linker::queueOf(const std::string& recipient, const std::string& id)
{
    std::vector<std::string> names;
    batch_.ledger().forEachQueueOf(recipient, [&](const QueueHead& queue) { names.push_back(queue.name); });
    if (recipient == messaging::everybody || (names.empty() && batch_.ledger().find(recipient) != nullptr))
        refuse(Error::Kind::Invalid,
               "the message " + inQuotes(id) + " is in no queue, so it cannot be in a graph");
    if (names.size() > 1 && names.front() != recipient)
        refuse(
            Error::Kind::Invalid,
            "the message " + inQuotes(id) +
                " is a job in several queues with filters, so it is ambiguous; send it to the name of one queue");
    return *linking_.queues.insert(names.empty() ? recipient : names.front()).first;
}

std::string Linker::followedQueueOf(const std::string& recipient, const std::string& id)
{
    std::string queue = queueOf(recipient, id);
    if (const messaging::TokenPtr& token = batch_.principal(); !mayFollowJobs(batch_.state(), queue, token))
        refuse(
            Error::Kind::Forbidden,
            "the token " + inQuotes(token->name) + " may not see the result of " + inQuotes(id) +
                ", so its jobs cannot wait for that job. It needs the right consume, or send and read, for " +
                (token->may(messaging::Act::Send, queue) ? "the queue " + inQuotes(queue)
                                                         : "that job's queue"));
    return queue;
}

/// A job also waits for the one before it with the same key, and a job that yields stands for the one before
/// it with its unique name. Earlier requests cannot wait for this one, so a cycle lies within it.
void Linker::checkCycles()
{
    const std::vector<messaging::Draft>& drafts = request_.send;
    std::vector<std::vector<std::size_t>> awaited(drafts.size());
    std::map<std::pair<std::string, std::string>, std::size_t> lastOfKey; // by queue and key
    std::map<JobOptionTable::Name, std::size_t> holders;
    for (std::size_t i = 0; i < drafts.size(); ++i) {
        const messaging::Draft& draft = drafts[i];
        if (positionOf(draft.msgId, draft) != i)
            continue;
        for (std::size_t k = 0; draft.job && k < draft.job->after.size(); ++k) {
            if (const auto other = positionOf(draft.job->after[k], draft))
                awaited[i].push_back(*other);
        }
        if (draft.job && !draft.job->unique.empty()) {
            const auto name =
                batch_.state().options().nameOf(draft.job->unique, draft.recipient, draft.idSpace);
            const auto [holder, isFirst] = holders.try_emplace(name, i);
            if (!isFirst && draft.job->replace)
                holder->second = i;
            else if (!isFirst)
                awaited[i].push_back(holder->second);
        }
        const std::string key = keyOf(draft);
        const auto addKey = [&](const std::string& queue) {
            if (const auto [last, isFirst] = lastOfKey.try_emplace({queue, key}, i); !isFirst)
                awaited[i].push_back(std::exchange(last->second, i));
        };
        if (key.empty())
            continue;
        addKey(draft.recipient);
        batch_.ledger().forEachFiltered(draft.recipient, [&](const QueueHead& queue) {
            if (queue.name != draft.recipient)
                addKey(queue.name);
        });
    }
    // A search in depth, which uses up `awaited`.
    std::vector<bool> isOnPath(drafts.size());
    for (std::size_t first = 0; first < drafts.size(); ++first) {
        for (std::vector<std::size_t> path{first}; !path.empty();) {
            const std::size_t job = path.back();
            isOnPath[job] = !awaited[job].empty();
            if (awaited[job].empty()) {
                path.pop_back();
                continue;
            }
            const std::size_t next = path.emplace_back(awaited[job].back());
            awaited[job].pop_back();
            if (isOnPath[next])
                return refuse(
                    Error::Kind::Invalid,
                    "the jobs wait in a cycle: " + inQuotes(drafts[job].msgId) + " waits for " +
                        (next == job ? "itself"
                                     : inQuotes(drafts[next].msgId) + ", and that leads back to it") +
                        (lastOfKey.empty()
                             ? ""
                             : ". A job also waits for the earlier ones of its key or its unique name, so send predecessors first"));
        }
    }
}

/// Predecessors are usually neighbours, so one page has many of them.
Result<std::map<Seq, std::string>> Linker::recipientsOf(std::vector<Seq> seqs)
{
    constexpr std::uint64_t gapMax = 8;
    constexpr std::size_t bytesPerStep = 2048;
    sortAscending(seqs);
    std::map<Seq, std::string> recipients;
    messaging::PageQuery query;
    query.bytesMax = std::size_t{1} << 20;
    for (auto first = seqs.begin(); first != seqs.end();) {
        auto last = first;
        while (last + 1 != seqs.end() && last[1] - *last <= gapMax &&
               last[1] - *first < messaging::pageMessagesMax)
            ++last;
        query.after = first->previous();
        query.limit = static_cast<std::uint32_t>(*last - *first + 1);
        auto page = batch_.reader().page(query);
        if (!page)
            return page.error();
        batch_.used().work += gapMax;
        for (messaging::StoredMessage& stored : page->messages) {
            batch_.used().work += 1 + stored.message.payload.size() / bytesPerStep;
            recipients.try_emplace(stored.seq, std::move(stored.message.recipient));
        }
        first = std::upper_bound(first, seqs.end(), std::max(page->scannedThrough, *first));
    }
    return recipients;
}

void Linker::linkStored(const messaging::Draft& draft, const std::string& id, Seq seq,
                        const std::string* recipient)
{
    if (recipient != nullptr) {
        linking_.stored.insert(seq);
        return linking_.writer->add({seq, 0, followedQueueOf(*recipient, id)});
    }
    refuse(
        Error::Kind::Invalid,
        "the job " + inQuotes(draft.msgId) + " waits for " + inQuotes(id) +
            (seq ? ", which is no longer kept, so its outcome is unknown. Send a job together with its predecessors, or keep them longer"
                 : ", and no message has that id. Send a job after its predecessors, or together with them"));
    linking_.writer->add({seq, INT32_MAX, {}}); // no entry has a message at that distance
}

Result<void> Linker::linkSome(std::size_t position)
{
    constexpr std::size_t idsPerStep = 500;
    const messaging::Draft& draft = request_.send[position];
    const auto rest = std::span(draft.job->after).subspan(linking_.written);
    const auto ids = rest.first(std::min(rest.size(), idsPerStep));
    std::vector<messaging::IdHash> hashes;
    for (const std::string& id : ids) {
        if (!positionOf(id, draft) && !isStaged(id))
            hashes.push_back(messaging::hashMessageId(id, draft.idSpace));
    }
    auto known = hashes.empty() ? std::vector<std::optional<Seq>>() : batch_.machine().findIds(hashes);
    if (!known)
        return known.error();
    std::vector<Seq> seqs;
    for (std::size_t i = 0; std::optional<Seq> & seq : *known) {
        if (const messaging::IdHash& id = hashes[i++]; !seq && committed_ != nullptr)
            seq = batch_.state().outputs().holderOf(*committed_, id);
        if (seq.value_or(Seq()))
            seqs.push_back(*seq);
    }
    const auto recipients = recipientsOf(std::move(seqs));
    if (!recipients)
        return recipients.error();

    auto next = known->begin();
    for (const std::string& id : ids) {
        if (const auto other = positionOf(id, draft)) {
            if (request_.send[*other].hasPredecessors() && request_.send[*other].job->yields())
                refuse(Error::Kind::Invalid,
                       "the job " + inQuotes(id) +
                           " is unique and has predecessors, so no job can wait for it: an open job "
                           "with its unique name could take its place, without those predecessors. "
                           "Leave out unique, or add replace");
            linking_.writer->add({{},
                                  std::int64_t(*other) - std::int64_t(position),
                                  followedQueueOf(request_.send[*other].recipient, id)});
            continue;
        }
        if (isStaged(id))
            continue;
        const Seq seq = (next++)->value_or(Seq());
        const auto kept = recipients->find(seq);
        linkStored(draft, id, seq,
                   kept != recipients->end() && !batch_.guard().isBeingRemoved(seq) ? &kept->second
                                                                                    : nullptr);
    }
    linking_.written += ids.size();
    return {};
}

Result<std::optional<Reply>> Linker::link()
{
    if (std::ranges::none_of(request_.send, &messaging::Draft::hasPredecessors)) {
        linking_.links.resize(request_.send.size());
        return std::optional<Reply>();
    }
    if (auto found = findNew(); !found)
        return found.error();
    if (linking_.links.empty() && !linking_.writer) {
        checkCycles();
        for (std::size_t i = 0; request_.part && i < request_.part->earlierRecipients.size(); ++i)
            followedQueueOf(request_.part->earlierRecipients[i], request_.part->earlierRecipients[i]);
        batch_.spare(request_.linking);
    }
    // Only reading counts as work, so a graph that is complete in itself needs one batch.
    const std::size_t workEnd = batch_.used().work + batch_.state().limits().slice;
    while (!refusal_ && linking_.links.size() < request_.send.size()) {
        const std::size_t position = linking_.links.size();
        const messaging::Draft& draft = request_.send[position];
        const bool isNewSuccessor = draft.hasPredecessors() && positionOf(draft.msgId, draft) == position;
        if (isNewSuccessor && !linking_.writer)
            linking_.writer.emplace(queueOf(draft.recipient, draft.msgId));
        if (!isNewSuccessor || linking_.written == draft.job->after.size()) {
            linking_.links.push_back(isNewSuccessor ? linking_.writer->take() : std::string());
            linking_.writer.reset();
            linking_.written = 0;
        } else if (batch_.used().work >= workEnd) {
            return std::optional(committed_ != nullptr ? Reply{When::NextBatch}
                                                       : Reply{When::NextBatch, {}, request_});
        } else if (auto linked = linkSome(position); !linked) {
            return linked.error();
        }
    }
    // A queue that exists shows its jobs in dsmsg status, and retention keeps them however long they wait.
    if (!refusal_)
        refusal_ = batch_.createAll(linking_.queues);
    // Clients repeat a request after OverLimit, as a worker should. But a sender awaits its graph.
    if (refusal_ && refusal_->kind == Error::Kind::OverLimit && request_.results.empty())
        refusal_ = Error{Error::Kind::Forbidden, refusal_->text + ". Nothing was stored"};
    return refusal_ && committed_ == nullptr ? std::optional(Reply{When::Now, std::move(*refusal_)})
                                             : std::nullopt;
}

} // namespace dsmsg::queues
