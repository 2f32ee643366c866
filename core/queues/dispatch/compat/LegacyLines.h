// SPDX-License-Identifier: GPL-3.0-or-later
//
// Moves the queues that release 0.2 has left (LegacyQueues) into the ledger. Such a queue may have lines
// (messaging::Line). They become records first, and until then the queue serves no request.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

class LegacyLines
{
public:
    explicit LegacyLines(OpenBatch& batch)
        : batch_(batch)
    {
        for (const auto& [name, queue] : batch_.ledger().legacy().all())
            legacy_.insert(name);
    }

    bool hasLines(const std::string& queue) const;
    /// Moves queues while the batch has time.
    Result<void> advance();
    bool isIdle() const { return legacy_.empty(); }
    /// The queue was purged or forgotten.
    void forget(const std::string& queue) { dissolved_.erase(queue); }

private:
    /// One step towards a queue without lines.
    void dissolveLines(Decision& decision);

    OpenBatch& batch_;
    /// The queues that are still to be moved. One leaves when its move is applied, and none is ever added.
    std::set<std::string> legacy_;
    /// Up to where the lines of a queue have become records. A new leader reads from the start again.
    std::map<std::string, Seq> dissolved_;
};

} // namespace dsmsg::queues
