// SPDX-License-Identifier: GPL-3.0-or-later
//
// The settings of a bridge to one receiver of webhooks, or to all endpoints, checked.
#pragma once

#include "app/bridge/Settings.h"
#include "app/bridge/webhook/AddressRule.h"
#include "app/bridge/webhook/Receiver.h"

namespace dsmsg::bridge {

struct WebhookOptions
{
    QString queue;
    int atOnce = 1;
    Milliseconds timeout{0};
    QList<QSslCertificate> authorities; ///< replace the system's authorities; for endpoints, add to them
    QUrl proxy;                         ///< empty: none

    // to = "webhook"
    std::optional<Receiver> receiver; ///< without its secrets
    QString secretFile;

    // to = "endpoints"
    AddressRule addressRule;
    QByteArray nameServers; ///< see Resolver

    bool servesEndpoints() const { return !receiver; }
};

Result<WebhookOptions> webhookOptionsOf(const BridgeSettings& settings);

/// Reads the secrets from `secretFile`. Fails if there is none.
Result<std::vector<std::string>> readSecrets(const WebhookOptions& options);

} // namespace dsmsg::bridge
