// SPDX-License-Identifier: GPL-3.0-or-later
//
// Records who changed what, as messages to a recipient that only administrators read. An entry is written
// after the answer, so that a cluster which cannot write can still be repaired. An entry that could not be
// written is retried.
#pragma once

#include <QTimer>
#include <string>

#include "core/front/SubmissionQueue.h"

namespace dsmsg::front {

/// An administrative request, in the words of its protocol.
struct AuditEntry
{
    std::string principal;
    std::string address;
    std::string did;  ///< "POST /faults"
    std::string body; ///< JSON
};

class Audit final : private OutcomeReceiver
{
public:
    /// Both arguments outlive this object, which lives as long as the queue has outcomes to give.
    Audit(SubmissionQueue& submissions, const std::string& nodeId);

    /// The arguments of a request as an entry holds them: without a secret, and null when they are too large.
    static std::string bodyOf(std::string_view arguments);
    /// `status`: the protocol's number for the outcome.
    void record(const AuditEntry& entry, int status);

private:
    void settled(const Settled& one) override;
    void write(replica::Draft draft);
    void writeAgain();

    SubmissionQueue& submissions_;
    const std::string& nodeId_;
    SlotTable<replica::Draft> underWay_;
    std::vector<replica::Draft> unwritten_;
    QTimer again_;
};

} // namespace dsmsg::front
