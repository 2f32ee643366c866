// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the jobs for which the messages of a request wait, and refuses a request whose jobs could never run.
// A long list takes several batches.
#pragma once

#include "core/queues/Linking.h"
#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

class Linker
{
public:
    /// One object serves one request in one batch. `sent`: the ids under which its messages will be stored.
    /// `committed`: the output whose next part the request has. Such a request is never refused: a job whose
    /// predecessor has gone meanwhile is held.
    Linker(OpenBatch& batch, const SettleJobs& request, std::span<const SentMessage> sent,
           const StagedOutput* committed = nullptr)
        : batch_(batch)
        , request_(request)
        , sent_(sent)
        , committed_(committed)
        , linking_(*request.linking)
    {
    }

    /// Completes SettleJobs::linking, and creates the queues of the graph. None: the request can go on in
    /// this batch. Otherwise it is refused, or continued in the next one.
    Result<std::optional<Reply>> link();

private:
    /// Finds the messages of the request that will be stored.
    Result<void> findNew();
    /// The position of the new message with that id in the space of `successor`; none: there is none.
    std::optional<std::size_t> positionOf(const std::string& id, const messaging::Draft& successor) const;
    /// Whether the id belongs to an earlier part of an output that is not committed, and so to no message
    /// yet.
    bool isStaged(const std::string& id) const;
    void checkCycles();
    /// Adds the link to a message that is stored already. `recipient`: null if it is not kept.
    void linkStored(const messaging::Draft& draft, const std::string& id, Seq seq,
                    const std::string* recipient);
    /// Links the message at `position` to some more of its predecessors.
    Result<void> linkSome(std::size_t position);
    /// The recipients of the kept messages among `seqs`.
    Result<std::map<Seq, std::string>> recipientsOf(std::vector<Seq> seqs);
    /// The one queue in which a message to `recipient` counts. `id` names it in a refusal.
    std::string queueOf(const std::string& recipient, const std::string& id);
    /// As queueOf(), and the principal must be allowed to see its results.
    std::string followedQueueOf(const std::string& recipient, const std::string& id);
    void refuse(Error::Kind kind, const std::string& why);

    OpenBatch& batch_;
    const SettleJobs& request_;
    const std::span<const SentMessage> sent_;
    const StagedOutput* const committed_;
    Linking& linking_;
    /// The positions of the messages that will be stored, by id space and id.
    std::map<std::pair<std::string_view, std::string_view>, std::size_t> new_;
    std::optional<Error> refusal_; ///< the first one
};

} // namespace dsmsg::queues
