// SPDX-License-Identifier: GPL-3.0-or-later
//
// The configuration file of dsmsg-bridge: the cluster, and one table for each bridge, with its name:
//
//     nodes = "http://n1:8000,n2:8000,n3:8000"
//
//     [archive]
//     to = "postgresql"
//     database = "postgresql://dsmsg@db/shop"
//
// All mistakes in the file are reported together.
#pragma once

#include <QList>
#include <QMap>
#include <QString>
#include <QUrl>

#include "core/base/Result.h"
#include "core/client/Access.h"
#include "core/messaging/topics/TopicFilter.h"

namespace dsmsg::bridge {

struct ClusterSettings
{
    QList<QUrl> nodes;
    client::Access access;
};

/// The file descriptors that a bridge needs for its event loops and its connections to the cluster, and that
/// one webhook request needs: it may connect by IPv4 and IPv6 at once.
inline constexpr quint64 filesOfBridge = 12;
inline constexpr quint64 filesOfRequest = 2;

struct BridgeSettings
{
    QString name;
    QString engine; ///< see Engines.h
    bool outgoing = true;
    bool worksOnQueue = false;         ///< it has no position in the log
    bool isShared = false;             ///< several processes usually run it together
    bool needed = false;               ///< the cluster keeps its messages until it has forwarded them
    bool onlyReadable = false;         ///< skips the messages that the token may not read
    bool waitsIfRefused = false;       ///< sets no message aside
    QString recipient;                 ///< selects the outgoing messages; empty: any
    QString sender;                    ///< selects the outgoing messages; empty: any
    QMap<QString, QString> options;    ///< the settings of the engine
    QMap<QString, QString> properties; ///< the settings of the engine's client library, by its own names
    /// Selects the outgoing messages by their recipient; none: any.
    std::optional<messaging::TopicFilter> filter;
    quint64 openFiles = 0; ///< its share of the file limit; for a queue, enough for one request at least

    QString option(const char* name) const { return options.value(QLatin1String(name)); }
};

struct Settings
{
    ClusterSettings cluster;
    QList<BridgeSettings> bridges; ///< at least one
};

/// Cluster settings that the file omits come from DSMSG_NODES, DSMSG_TOKEN and DSMSG_CA. The error has a line
/// for each mistake.
Result<Settings> readSettings(const QString& path);

} // namespace dsmsg::bridge
