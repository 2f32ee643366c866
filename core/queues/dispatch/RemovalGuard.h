// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps retention and the queues from deciding on the same message. Each goes by the applied state, and does
// not see what the other has put into the log since. So both register their decisions here, and the first one
// wins.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/messaging/Orders.h"
#include "core/queues/Linking.h"
#include "core/queues/state/JobLedger.h"

namespace dsmsg::queues {

class RemovalGuard
{
public:
    /// A batch hands out the messages that `change` leases or reopens. `leases`: the greatest number that it
    /// gives out.
    void handsOut(const JobChange& change, std::uint64_t leases);
    /// Forgets a batch that did not get into the log.
    void takeBack(const std::string& queue, std::uint64_t leases);
    /// Has Linking::stored count as handed out, as long as that object lives.
    void spare(const std::shared_ptr<const Linking>& linking);
    bool isSpared(const messaging::SeqRange& range) const;
    bool isHandedOut(const messaging::SeqRange& range) const;
    /// Forgets the batches that are applied: the queue state has their leases.
    void dropApplied(const JobLedger& queues);
    /// The queue was reset, and its lease numbers start again.
    void dropQueue(const std::string& queue);

    /// Announces the messages that retention is about to remove, replacing the previous announcement. False:
    /// one of them is handed out, and none is removed.
    bool announceRemoval(const std::vector<messaging::SeqRange>& ranges);
    bool isBeingRemoved(Seq seq) const;
    bool isRemovalAnnounced() const { return !announced_.empty(); }
    void removed(Seq seq);

private:
    /// The messages that one batch hands out from one queue.
    struct HandedOut
    {
        std::string queue;
        std::uint64_t leases = 0;
        std::vector<Seq> seqs; ///< ascending
    };

    /// The leases of the batches that may not be applied yet. An item goes when the ledger has its number.
    std::vector<HandedOut> handedOut_;
    std::vector<std::weak_ptr<const Linking>> spared_;
    /// The messages of the last announcement that are not removed yet, at most a messaging::RemovalQuota.
    /// None is in `handedOut_`: takes skip them, and announceRemoval() refuses the others.
    /// They are ranges: the key is the end of one, and the value its first seq.
    std::map<Seq, Seq> announced_;
};

} // namespace dsmsg::queues
