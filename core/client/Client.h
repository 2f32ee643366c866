// SPDX-License-Identifier: MIT
//
// A program's connection to a cluster: asynchronous, in one thread, without blocking. Give it any nodes; it
// finds the leader by their redirects, keeps to it, and looks for the next one when it is gone. A send is
// repeated under one message id until the cluster has answered for certain or the time is up, which is safe
// because an id is stored only once; its result then says truthfully whether the message is stored, is
// not, or may be.
//
// From the first send on it measures its clock against the cluster's and states the result with each message
// (API.md, `clock`), so that the cluster can order messages by when they were sent, with an error it knows.
#pragma once

#include <functional>
#include <memory>

#include <QHash>
#include <QNetworkProxy>
#include <QObject>

#include "core/base/Random.h"
#include "core/base/Result.h"
#include "core/client/Call.h"
#include "core/client/ClockMeter.h"
#include "core/client/Inbox.h"
#include "core/client/Outbox.h"
#include "core/client/QueueWorker.h"
#include "core/client/Subscription.h"
#include "core/client/Types.h"

namespace dsmsg::client {

class Client : public QObject
{
    Q_OBJECT

public:
    struct Options
    {
        QList<QUrl> endpoints; ///< base URLs, at least one; see parseEndpoints()
        Call::Limits limits;
        QNetworkProxy proxy =
            QNetworkProxy::NoProxy; ///< the environment's proxy is for the web, not for a cluster
        std::uint64_t seed = 0;     ///< of the jitter; systemSeed() in programs
        Call::Observer observer;    ///< hears of every attempt; may be empty
        SendWindow window;
        ClockMeter::Settings clock;
        EventConnection::Settings stream; ///< for subscriptions; uses `proxy` and `access`
        Access access;                    ///< for every request; see readTokenFile() and readAuthorities()
        /// A batch that has to be split stops at the first message with a temporary failure; the later parts
        /// are Rejected. If false, they are sent and overtake that message.
        bool keepsOrder = false;
        /// Reads and subscriptions accept a node's own copy, which may lack acknowledged writes. They need no
        /// leader then.
        bool localReads = false;
        bool fromJob = false; ///< the default of Draft::fromJob, for a client that only serves jobs
    };

    explicit Client(Options options);
    /// Calls under way are broken off; their receivers are not called.
    ~Client() override;

    /// Each receiver is called once, later, in this thread.
    ///
    /// Messages with the same `ack` are stored in the order of the calls. A single one is sent at once; those
    /// that come while it is in flight share the next request. Beyond the window's bound they are rejected.
    /// The time limit begins with this call. A draft with JobOptions::after or `flow` is sent as by
    /// sendGraph().
    void send(const Draft& draft, std::function<void(SendResult)> receiver);
    /// Sends the drafts in a request of their own, beside other requests. Messages and results keep the
    /// order of `drafts`, which must not be empty. The first draft's `ack` applies to all. The batch counts
    /// as one send in the window. If a draft has JobOptions::after or `flow`, the batch is sent by
    /// sendGraph().
    void sendBatch(QList<Draft> drafts, std::function<void(QList<SendResult>)> receiver);
    /// As sendBatch(), but stores all drafts or none: up to 10 000, and 8 MiB. They may await each other, in
    /// any order. The request begins when all earlier sends have their results. Ack::All is refused. Needs
    /// release 1.2; see also parallelThen().
    void sendGraph(QList<Draft> drafts, std::function<void(QList<SendResult>)> receiver);
    /// Sends without a result.
    qsizetype sendsUnderWay() const { return outbox_.underWay(); }
    /// Rejects further sends, and calls `closed` when all others have their results. In an outage they are
    /// given up after a few seconds. Workers and subscriptions belong to the program, which ends them.
    void close(std::function<void()> closed) { outbox_.close(std::move(closed)); }
    /// From any node that has every acknowledged message.
    void messages(const MessagesQuery& query, std::function<void(Result<Page>)> receiver);
    /// The body of GET /whoami: the token's rights and the cluster id. A node that belongs to no cluster yet
    /// counts as unavailable. Release 0.2 gives no id.
    void whoami(std::function<void(Result<QByteArray>)> receiver);
    /// From this node only, one attempt within the attempt limit.
    void status(const QUrl& node, std::function<void(Result<NodeStatus>)> receiver);

    /// Messages as they come. The subscription belongs to the caller, ends with its destruction, and needs
    /// this client no more.
    std::unique_ptr<Subscription> subscribe(const SubscribeQuery& query, Subscription::Receiver receiver,
                                            Subscription::Observer observer = {});

    /// From any node that is up to date: what was acknowledged before is not seen again.
    void inbox(const QString& recipient, const InboxQuery& query,
               std::function<void(Result<InboxPage>)> receiver);
    /// Acknowledges everything through this seq; the receiver gets the cursor, which never goes back.
    /// Invalid: the seq is beyond the last message.
    void acknowledgeInbox(const QString& recipient, quint64 seq,
                          std::function<void(Result<quint64>)> receiver);

    /// Works on a queue: hands its messages to `receiver`, which settles each when it is done. The worker
    /// belongs to the caller and may outlive this client.
    std::unique_ptr<QueueWorker> work(const QueueQuery& query, QueueWorker::Receiver receiver,
                                      QueueWorker::Observer observer = {});

    /// Measures the own clock now, whatever the options say; `receiver` gets what is known then.
    void measureClock(std::function<void(std::optional<ClockOffset>)> receiver);
    /// What the next message would state; none while nothing is known.
    std::optional<ClockOffset> clockOffset() const;

    /// Whom a request is for.
    enum class To
    {
        Leader,
        AnyNode
    };
    /// Any other request, repeated like a read until it has an answer: the body of a 200 or 206. Invalid:
    /// refused for good. Only for what does no harm when it is done twice.
    void request(Call::Request request, To to, std::function<void(Result<QByteArray>)> receiver);

    /// The same of this node only, one attempt within the attempt limit.
    void requestFrom(const QUrl& node, const Call::Request& request,
                     std::function<void(Result<QByteArray>)> receiver);

    const QList<QUrl>& endpoints() const { return endpoints_.all(); }
    /// For requests that the program makes by other means.
    const Access& access() const { return options_.access; }

private:
    void ask(Endpoints& endpoints, Call::Request request, Call::Limits limits,
             std::function<void(Result<QByteArray>)> receiver);
    Call* newCall(Endpoints& endpoints, Call::Request request, Call::Limits limits);
    void markOrigin(Draft& draft) const;
    QByteArray bodyOf(Draft& draft);
    void sendOne(const Draft& draft, std::optional<Ack> lane, std::function<void(SendResult)> receiver);
    void sendTogether(QList<Draft> drafts, bool isGraph, std::function<void(QList<SendResult>)> receiver);
    void submit(Sending sending);
    void sendHalves(const QList<Draft>& drafts, std::function<void(QList<SendResult>)> receiver);

    Options options_;
    Random random_;
    SystemClock clock_;
    Endpoints endpoints_; ///< for sends: follows the leader
    Endpoints readers_;   ///< for reads: any node will do
    Http http_;
    ClockMeter meter_;
    Outbox outbox_;
    /// Shared with the handlers of work(), which may destroy the client.
    const std::shared_ptr<bool> isInHandler_ = std::make_shared<bool>(false);
    QHash<QString, QString> inboxClusters_; ///< by recipient: the cluster that its last page came from
    QObject calls_; ///< parent of the calls under way; the last member, so that they go first
};

} // namespace dsmsg::client
