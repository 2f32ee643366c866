// SPDX-License-Identifier: GPL-3.0-or-later
//
// A message is not acknowledged if its id belongs to a message for another recipient: neither after that one
// was removed, nor by an asynchronous leader. A message that had its id first is not denied for it.
#pragma once

#include <map>
#include <vector>

#include "app/sim/checkers/Removals.h"

namespace dsmsg::sim {

class IdConflicts final : public Checker
{
public:
    IdConflicts(const CommittedLog& committed, const Removals& removals)
        : committed_(committed)
        , removals_(removals)
    {
    }
    std::string name() const override { return "IdConflicts"; }
    void onSubmission(const ClusterView&, const replica::Submission& submission) override;
    void onOutcome(const ClusterView&, const Address& address, const replica::SendResult& result) override;
    void onStep(const ClusterView&, const NodeView&) override;

private:
    struct Sent
    {
        bool contested = false; ///< a message for another recipient may have got the id first
    };
    void checkAcknowledged(const Address& address);

    const CommittedLog& committed_;
    const Removals& removals_;
    std::map<std::string, std::map<std::string, Sent>> sent_;    ///< by id and recipient
    std::multimap<LogIndex, std::pair<Term, Address>> foreseen_; ///< acknowledged, but not committed yet
};

} // namespace dsmsg::sim
