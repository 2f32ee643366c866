// SPDX-License-Identifier: MIT
//
// Administers a webhook endpoint. Settings and answers have the members of the routes below /endpoints. Each
// call is one Client::request() to the leader, and its receiver is called once, later.
#pragma once

#include <QJsonObject>

#include "core/client/Client.h"
#include "core/client/QueueTypes.h"

namespace dsmsg::client {

struct AttemptsQuery
{
    bool failed = false; ///< only the attempts that failed
    QString after{};     ///< `next` of the previous page; empty: from the newest
    quint32 limit = 50;
};

class EndpointAdmin
{
public:
    using Receiver = std::function<void(const Result<QJsonObject>&)>;

    /// `client` outlives this object. Calls in flight belong to the client, and may outlive this object.
    EndpointAdmin(Client& client, QString name);

    /// One page of `endpoints`. `after` is `next` of the previous page, or empty.
    static void list(Client& client, const QString& prefix, const QString& after, const Receiver& receiver);
    /// `settings` has at least `url` and `filters`. The answer has the `secret`.
    void create(QJsonObject settings, const Receiver& receiver) const;
    void status(const Receiver& receiver) const;
    /// Changes the settings that are named. `paused` false also enables a disabled endpoint.
    void configure(const QJsonObject& settings, const Receiver& receiver) const;
    /// Removes the endpoint, and drops its pending events.
    void remove(const Receiver& receiver) const;

    void secret(const Receiver& receiver) const;
    /// Replaces the secret. `options` may have the new `secret`, and the `overlap` in which both sign.
    void rotate(QJsonObject options, const Receiver& receiver) const;

    /// Sends an event to this endpoint alone, with one attempt. The answer has its `seq`.
    /// `payload` is one JSON value, or empty for the default test payload.
    void test(const QByteArray& payload, const Receiver& receiver) const;
    /// One page of `attempts`, the newest first.
    void attempts(const AttemptsQuery& query, const Receiver& receiver) const;
    void attemptsOf(const JobId& event, const Receiver& receiver) const;
    /// Sends events again. `which` has `id`, `seq`, `failed`, or `since` and perhaps `until`.
    void replay(const QJsonObject& which, const Receiver& receiver) const;

private:
    Client* client_;
    QString name_;
};

} // namespace dsmsg::client
