// SPDX-License-Identifier: GPL-3.0-or-later
//
// Records who changed what and who was refused, as messages to a recipient that only administrators read. An
// entry is written after the answer, so that a cluster which cannot write can still be repaired. An entry
// that could not be written is retried.
#pragma once

#include <QTimer>
#include <string>

#include "core/front/SubmissionQueue.h"
#include "core/front/access/RefusalPacer.h"

namespace dsmsg::front {

class Audit final : private OutcomeReceiver
{
public:
    /// The arguments outlive this object, which must live as long as the queue may deliver outcomes.
    Audit(SubmissionQueue& submissions, const Clock& clock, const std::string& nodeId);

    /// The arguments of a request as an entry holds them: without secrets and content, and null when they are
    /// too large or no JSON object.
    static std::string bodyOf(std::string_view arguments);
    void record(const AuditEntry& entry);
    /// As record(), but rate-limited by a RefusalPacer.
    void recordRefusal(AuditEntry entry);

private:
    void settled(const Settled& one) override;
    void write(replica::Draft draft);
    void writeAgain();
    void recordDue();

    SubmissionQueue& submissions_;
    const Clock& clock_;
    const std::string& nodeId_;
    SlotTable<replica::Draft> inFlight_;
    std::vector<replica::Draft> unwritten_;
    QTimer again_;
    RefusalPacer pacer_;
    QTimer pacing_;
};

} // namespace dsmsg::front
