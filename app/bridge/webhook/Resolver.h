// SPDX-License-Identifier: GPL-3.0-or-later
//
// Looks up the names of customers' hosts, in /etc/hosts and the DNS, without search domains. The system's
// resolver needs a thread for each lookup, so silent name servers would use up any pool. c-ares needs none.
#pragma once

#include <ares.h>

#include <QCache>
#include <QDeadlineTimer>
#include <QHostAddress>
#include <QPointer>
#include <QTimer>
#include <memory>
#include <vector>

#include "app/bridge/Destroyer.h"
#include "app/bridge/webhook/SocketWatch.h"
#include "core/base/Result.h"

namespace dsmsg::bridge {

using Addresses = QList<QHostAddress>;

class Resolver
{
public:
    /// Gets the addresses. An empty list: there is no such host. An error: the name servers have failed.
    using Found = std::function<void(const Result<Addresses>&)>;

    /// `servers`: such as "10.0.0.2,10.0.0.3:5353"; empty: those of the system.
    explicit Resolver(QByteArray servers);

    /// Calls `found` once, perhaps at once, unless `asker` is destroyed before.
    void find(const QString& host, QObject* asker, Found found);

private:
    struct Known
    {
        Addresses addresses;
        QDeadlineTimer expiry;
    };
    struct Lookup
    {
        Resolver* resolver = nullptr;
        QString host;
        std::vector<std::pair<QPointer<QObject>, Found>> askers;
    };

    int open();
    static void answered(void* lookup, int status, int timeouts, ares_addrinfo* answer);

    const QByteArray servers_;
    QCache<QString, Known> known_;
    std::map<QString, Lookup> lookups_; ///< in flight
    QTimer tick_;                       ///< runs while lookups are in flight
    SocketWatch sockets_;
    std::unique_ptr<ares_channeldata, Destroyer<ares_destroy>> channel_; ///< last: destroying it calls back
};

} // namespace dsmsg::bridge
