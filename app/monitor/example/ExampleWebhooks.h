// SPDX-License-Identifier: GPL-3.0-or-later
//
// The example's webhooks. A payment provider posts signed events to the hook, and a deliverer posts them to
// the endpoint, with the requests that dsmsg-bridge would make.
//
// All endpoints share one pool of jobs, so a deliverer cannot choose. This one returns a job of another
// endpoint untried, and rests while such jobs wait. It calls no address but that of its own receiver.
#pragma once

#include <map>

#include <QNetworkAccessManager>

#include "core/client/Client.h"

namespace dsmsg::monitor {

class ExampleWebhooks : public QObject
{
    Q_OBJECT

public:
    /// `client` outlives it. `secret` is the hook's, and `receiver` the endpoint's URL.
    ExampleWebhooks(client::Client& client, QString secret, QUrl receiver);

    void pay(int beat);
    /// The deliverer finishes its leased jobs, and takes no more.
    void end();

Q_SIGNALS:
    /// The deliverer pauses or resumes. It pauses while events of other endpoints wait.
    void restsChanged(bool rests);

private:
    void postEvent(int beat);
    void deliver(const client::QueueJob& job);
    void setRests(bool rests);
    QNetworkReply* post(const QUrl& url, const std::map<QByteArray, QByteArray>& headers,
                        const QByteArray& body);

    client::Client& client_;
    const QString secret_;
    const QUrl receiver_;
    const std::unique_ptr<client::QueueWorker> deliverer_;
    bool asks_ = false;
    bool rests_ = false;
    bool hasEnded_ = false;
    QNetworkAccessManager network_;
};

} // namespace dsmsg::monitor
