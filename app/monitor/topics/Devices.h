// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the nodes know of MQTT clients, joined by client id: the cluster's sessions, and each node's
// connections and incidents. Any one thread at a time.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include <QJsonObject>
#include <QStringList>
#include <QVariantMap>

#include "app/monitor/topics/TopicValue.h"

namespace dsmsg::monitor {

struct Device
{
    /// "online", "away", "refused"; "other" for a client that does not speak MQTT.
    QString state = QStringLiteral("away");
    QString id; ///< empty: all clients that were refused or closed without an id of their own
    QString node;
    QString user;
    QString address;
    QString protocol;
    int subscriptions = 0;
    QStringList filters; ///< may be only the first ones
    int backlog = -1;    ///< -1: it has no session
    bool backlogComplete = true;
    double awaySince = 0;
    double expires = 0;
    /// Elements of GET /mqtt/closed with their `node`, the newest first.
    QList<QVariantMap> incidents;
    QString closedReason; ///< of the newest incident that ended a connection
    double closedAt = 0;
    QString searched; ///< all that a search looks at, in lower case
};

using DevicePtr = std::shared_ptr<const Device>;

class Devices
{
public:
    void addSession(const QJsonObject& session);
    void addClient(const QString& node, const QJsonObject& client);
    void addIncident(const QString& node, const QJsonObject& incident);

    /// The devices by id, and then the other clients. It leaves this object empty.
    std::vector<DevicePtr> take();

private:
    std::map<QString, Device, NaturalOrder> byId_;
    std::vector<Device> others_;
};

} // namespace dsmsg::monitor
