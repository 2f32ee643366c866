// SPDX-License-Identifier: MIT
//
// One HTTP request and what became of it. Over QNetworkAccessManager with its traps (docs/ARCHITECTURE.md)
// taken care of: redirects are not followed behind our back, no proxy unless one is given, time and size of
// an answer are bounded (its own transfer timeout starts anew with every byte, ours does not). It says one
// thing QNetworkAccessManager does not: whether the node may have seen the request. Qt itself sends a request
// again when a kept connection breaks, so a refused connection alone proves nothing; only a request of which
// no byte was ever sent certainly did nothing.
#pragma once

#include <functional>
#include <memory>
#include <optional>

#include <QByteArray>
#include <QDeadlineTimer>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkRequest>
#include <QObject>
#include <QUrl>

#include "core/base/Clock.h"
#include "core/base/HostAddresses.h"
#include "core/client/Access.h"

class QNetworkReply;
class QTimer;

namespace dsmsg::client {

struct HttpRequest
{
    enum class Method
    {
        Get,
        Post,
        Delete,
        Put
    };
    Method method = Method::Get;
    QUrl url;
    QByteArray body; ///< for Post and Put
    QByteArray contentType = QByteArrayLiteral("application/json");
    Milliseconds timeout{6000};
    /// Each MiB that has been sent or received extends `timeout` by a second, up to this much in all.
    Milliseconds extensionMax{0};
    /// Timeout of the liveness probe, which is sent when a node has not answered for a moment. If the probe
    /// times out, the request is aborted: a frozen machine accepts requests too. 0: no probe.
    Milliseconds aliveWithin{0};
    bool staysInCluster = false; ///< a node of another cluster than Access::clusterId refuses it
    bool prefersFresh = false;   ///< only a node that is up to date may answer, even about itself

    /// Whether this is a GET of replicated data, which a node serves from its own copy.
    bool takesConsistency() const;
    /// This request with consistency=local, if it takes that parameter and does not have it.
    HttpRequest local() const;
};

struct HttpReply
{
    QUrl url;
    int status = 0; ///< 0: no HTTP answer, `problem` says why
    QByteArray body;
    QByteArray location;                    ///< the Location header
    std::optional<Milliseconds> retryAfter; ///< the Retry-After header, when it is a number of seconds
    QString problem;                        ///< in words; empty when there is an answer
    bool mayHaveArrived = true;             ///< false: certainly no node has seen the request
    bool unreachable = false;               ///< no connection was to be had when it was given up
    bool distrusted = false;                ///< the node's certificate was rejected; a retry will not help
    Milliseconds elapsed{0};
};

/// A request with the client's common headers, for the current address of the host.
QNetworkRequest requestTo(const QUrl& url, const MovedHosts& hosts, const Access& access);
/// The request's header for Access::expectedCluster(), and the answer's header with the id of the cluster.
inline constexpr const char* expectedClusterHeader = "X-Dsmsg-Expected-Cluster";
inline constexpr const char* clusterIdHeader = "X-Dsmsg-Cluster-Id";
/// What failureInWords() says of an answer that is not HTTP.
QString notHttp();
/// Why a reply has no HTTP answer.
QString failureInWords(const QNetworkReply& reply);
/// The Retry-After header, when it is a number of seconds.
std::optional<Milliseconds> retryAfterOf(const QNetworkReply& reply);

class Http : public QObject
{
    Q_OBJECT

public:
    using Answer = std::function<void(HttpReply)>;
    static constexpr qint64 maxBody =
        96 * 1024 * 1024; ///< bytes, more than a page takes; a longer answer is broken off

    explicit Http(const QNetworkProxy& proxy, Access access = {});
    ~Http() override;

    /// `answer` is called once, later, in this thread; never when `owner` or this object is destroyed before.
    /// After a 401 the request is repeated if Access::tokenFile has another token by then.
    void start(const HttpRequest& request, QObject* owner, Answer answer);

    /// See Client::Options::localReads.
    void setLocalReads(bool local) { localReads_ = local; }

private:
    struct Progress;
    void watch(QNetworkReply* reply, const std::shared_ptr<Progress>& progress, const HttpRequest& request,
               Milliseconds after);
    void awaitLife(QNetworkReply* reply, const std::shared_ptr<Progress>& progress,
                   const HttpRequest& request, Milliseconds after, QTimer* deadline);
    bool hasNewerToken(const QNetworkReply& refused);

    Access access_;
    QDeadlineTimer nextRefresh_; ///< when the token file is read again; expired at first
    QNetworkAccessManager manager_;
    std::unique_ptr<QNetworkAccessManager> looks_; ///< created when first needed; requests may occupy
                                                   ///< all of manager_'s connections to a host
    MovedHosts hosts_;
    bool localReads_ = false;
};

} // namespace dsmsg::client
