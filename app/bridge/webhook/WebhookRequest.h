// SPDX-License-Identifier: GPL-3.0-or-later
//
// A job as a signed request.
#pragma once

#include <map>

#include "app/bridge/webhook/Receiver.h"
#include "core/base/Result.h"
#include "core/client/QueueJob.h"

namespace dsmsg::bridge {

struct WebhookRequest
{
    QUrl receiver;                            ///< for its host and port
    QByteArray url;                           ///< as it is signed
    std::map<QByteArray, QByteArray> headers; ///< by their names in lower case
    QByteArray body;
    quint32 attempt = 1;
};

/// Fails if the job cannot be signed in the receiver's format. A retry would fail too.
Result<WebhookRequest> webhookRequestOf(const client::QueueJob& job, const Receiver& receiver, UnixTime now);

} // namespace dsmsg::bridge
