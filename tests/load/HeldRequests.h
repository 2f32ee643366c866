// SPDX-License-Identifier: GPL-3.0-or-later
//
// A transport that keeps every request until the test answers it.
#pragma once

#include "app/load/Transport.h"

namespace dsmsg::test {

struct HeldRequests
{
    struct Request
    {
        QList<client::Draft> drafts;
        std::function<void(QList<client::SendResult>)> receiver;
    };
    QList<Request> open;

    load::Transport transport()
    {
        return [this](auto drafts, auto receiver) { open.append({std::move(drafts), std::move(receiver)}); };
    }

    /// Acknowledges every message of an open request.
    void acknowledge(qsizetype at = 0)
    {
        const Request request = open.takeAt(at);
        QList<client::SendResult> results(request.drafts.size());
        for (qsizetype i = 0; i < results.size(); ++i) {
            results[i].outcome = client::SendOutcome::Acknowledged;
            results[i].committed = true;
            results[i].msgId = request.drafts[i].msgId;
        }
        request.receiver(results);
    }
};

/// A draft whose id is this number.
inline client::Draft numberedDraft(quint64 number)
{
    client::Draft draft;
    draft.msgId = QString::number(number);
    draft.recipient = QStringLiteral("load");
    draft.payload = "1";
    return draft;
}

} // namespace dsmsg::test
