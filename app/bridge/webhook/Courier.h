// SPDX-License-Identifier: GPL-3.0-or-later
//
// Posts requests to any number of receivers, each within its deadline, all in this thread. It uses libcurl,
// because Qt's client takes an interim answer for the final one, and does not show the address that it dials.
#pragma once

#include <QHash>

#include "app/bridge/webhook/Transfer.h"

namespace dsmsg::bridge {

class Courier
{
public:
    using Then = std::function<void(const Reply&)>;

    /// `options` outlive this.
    explicit Courier(const WebhookOptions& options);
    ~Courier();

    /// Calls `then` once, later. No other request in flight has the `name`.
    void post(const QString& name, WebhookRequest request, Then then);
    /// Ends a request without a call of its `then`. False: it is not in flight.
    bool abort(const QString& name);

    QStringList inFlight() const;
    bool isIdle() const { return posts_.empty(); }
    /// The requests in flight hold so many bytes that no more should be fetched.
    bool isFull() const;
    /// The last turn of the event loop had no time for all sockets.
    bool isBehind() const { return isBehind_; }

private:
    struct Post;

    void lookUpCustomer(Post& post);
    void lookUpOwn(Post& post, const QUrl& peer);
    void start(Post& post);
    bool isFrequent(const QUrl& receiver);
    void openMulti();
    void serve(int socket, QSocketNotifier::Type type);
    void act(curl_socket_t socket, int events);
    void failSoon(Post& post, Reply::Failure failure, const QString& why);
    void finish(Post& post, Reply reply);

    static int watchSocket(CURL*, curl_socket_t socket, int what, void* courier, void*);
    static int setAlarm(CURLM*, long milliseconds, void* courier);

    const WebhookOptions& options_;
    Trust trust_;
    Resolver resolver_;
    SocketWatch sockets_;
    QTimer alarm_; ///< the timeout that libcurl has requested
    QTimer rest_;  ///< closes the idle connections
    QTimer turn_;
    Duration spent_{}; ///< on sockets, in this turn of the event loop
    bool isBehind_ = false;
    std::unique_ptr<CURLM, Destroyer<curl_multi_cleanup>> multi_;
    QStringList recent_;            ///< the authorities in the last URLs, the newest first
    QHash<QByteArray, int> bodies_; ///< with the number of their requests; an event for many is held once
    qsizetype bytes_ = 0;           ///< of bodies_ and of the request headers
    std::map<QString, std::unique_ptr<Post>> posts_;
};

} // namespace dsmsg::bridge
