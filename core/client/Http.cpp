// SPDX-License-Identifier: MIT
#include "core/client/Http.h"

#include <algorithm>
#include <utility>

#include <QElapsedTimer>
#include <QNetworkReply>
#include <QPointer>
#include <QRegularExpression>
#include <QSslConfiguration>
#include <QSslError>
#include <QTimer>
#include <QUrlQuery>

#include "core/base/BreakOff.h"
#include "core/base/PartialChain.h"

namespace dsmsg::client {

namespace {

constexpr Milliseconds firstLook{400};  ///< delay of the first liveness probe; most answers come sooner
constexpr Milliseconds lookLasts{5000}; ///< least timeout of a probe; then a new connection is tried
constexpr Milliseconds betweenRefreshes{1000};

/// Returns the liveness probe that all requests to a node share; it outlives them. One probe for each
/// request, aborted with it, would double the TLS handshakes just when the client is overloaded.
QNetworkReply* sharedLook(QNetworkAccessManager& manager, const QNetworkRequest& request, Milliseconds wanted)
{
    for (QNetworkReply* look : manager.findChildren<QNetworkReply*>(Qt::FindDirectChildrenOnly)) {
        if (look->isRunning() && look->request().url() == request.url())
            return look;
    }
    QNetworkReply* const look = manager.get(request);
    QObject::connect(look, &QNetworkReply::finished, look, &QObject::deleteLater);
    breakOffAfter(look, std::max(lookLasts, wanted));
    return look;
}

QString distrustInWords(const QSslError& error)
{
    switch (error.error()) {
    case QSslError::UnableToGetLocalIssuerCertificate:
    case QSslError::UnableToVerifyFirstCertificate:
    case QSslError::SelfSignedCertificate:
    case QSslError::SelfSignedCertificateInChain:
        return QStringLiteral(
            "its certificate is from an unknown certificate authority; give this client the CA certificate (dsmsg: --ca FILE; a bridge: ca in its file)");
    default:
        return QStringLiteral("its certificate is not accepted: ") + error.errorString();
    }
}

bool lacksConsistency(const HttpRequest& request)
{
    return request.takesConsistency() && !QUrlQuery(request.url).hasQueryItem(QStringLiteral("consistency"));
}

} // namespace

/// What happened to one request besides what QNetworkReply tells.
struct Http::Progress
{
    QElapsedTimer clock;
    Milliseconds timeout{0}; ///< grows with the bytes that have been moved
    qint64 uploaded = 0;
    bool sent = false;
    bool timedOut = false;
    bool silent = false; ///< the node did not answer the liveness probe either
    bool tooLong = false;
    QString distrust; ///< why the node's certificate is rejected; empty: it is accepted

    void startTimer(QNetworkReply* reply, const HttpRequest& request);
    void giveUpAsSilent(QNetworkReply& reply);
    QString describe(const QNetworkReply& reply) const;
    HttpReply conclude(QNetworkReply& reply, const QUrl& url) const;
};

/// The reply's other connections keep this object alive.
void Http::Progress::startTimer(QNetworkReply* reply, const HttpRequest& request)
{
    timeout = request.timeout;
    auto* const timer = new QTimer(reply);
    timer->setSingleShot(true);
    connect(timer, &QTimer::timeout, reply,
            [this, reply, timer, least = timeout, most = request.extensionMax] {
                const Milliseconds earned = std::chrono::seconds((uploaded + reply->bytesAvailable()) >> 20);
                const Milliseconds extended = least + std::min(earned, most);
                if (extended > timeout) {
                    timer->start(extended - std::exchange(timeout, extended));
                } else if (reply->isRunning()) {
                    timedOut = true;
                    breakOff(reply);
                }
            });
    timer->start(timeout);
}

void Http::Progress::giveUpAsSilent(QNetworkReply& reply)
{
    if (!reply.isRunning())
        return;
    silent = true;
    breakOff(&reply);
}

QString Http::Progress::describe(const QNetworkReply& reply) const
{
    if (silent)
        return QStringLiteral("nothing received for %1 s").arg(double(clock.elapsed()) / 1000.0, 0, 'f', 1);
    if (timedOut)
        return QStringLiteral("no answer within %1 s").arg(double(timeout.count()) / 1000.0);
    if (tooLong)
        return QStringLiteral("the answer is longer than %1 MiB").arg(Http::maxBody >> 20);
    return distrust.isEmpty() ? failureInWords(reply) : distrust;
}

HttpReply Http::Progress::conclude(QNetworkReply& reply, const QUrl& url) const
{
    HttpReply result;
    result.url = url;
    result.elapsed = Milliseconds(clock.elapsed());
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    // QNetworkReply calls a complete answer of 400 and above an error too; only without one did the exchange
    // fail.
    const bool broken =
        reply.error() != QNetworkReply::NoError && (reply.error() < QNetworkReply::ContentAccessDenied ||
                                                    reply.error() == QNetworkReply::ProtocolFailure);
    if (status == 0 || broken) {
        result.problem = describe(reply);
        // If nothing was sent, no node has seen the request, whether DNS, the connection or TLS failed.
        result.mayHaveArrived = sent;
        result.distrusted = !distrust.isEmpty();
        result.unreachable = reply.error() == QNetworkReply::ConnectionRefusedError ||
                             reply.error() == QNetworkReply::HostNotFoundError ||
                             reply.error() == QNetworkReply::UnknownNetworkError ||
                             ((timedOut || silent) && !sent);
        return result;
    }
    result.status = status;
    result.body = reply.readAll();
    result.location = reply.rawHeader("Location");
    result.retryAfter = retryAfterOf(reply);
    return result;
}

bool HttpRequest::takesConsistency() const
{
    static const QRegularExpression paths(QStringLiteral(
        "^/(messages|find|inbox|inboxes|retained|mqtt/(users|sessions)|bridges|tokens|orphans|settings|"
        "cluster/(hooks|retention|state))(/|$)"));
    return method == Method::Get && paths.match(url.path()).hasMatch();
}

HttpRequest HttpRequest::local() const
{
    HttpRequest request = *this;
    if (lacksConsistency(request)) {
        const QString query = url.query(QUrl::FullyEncoded);
        request.url.setQuery(query + QLatin1String(query.isEmpty() ? "" : "&") +
                             QLatin1String("consistency=local"));
    }
    return request;
}

QNetworkRequest requestTo(const QUrl& named, const MovedHosts& hosts, const Access& access)
{
    const QUrl url = access.secured(named);
    const QUrl located = hosts.locate(url);
    QNetworkRequest request(located);
    request.setRawHeader("Accept-Encoding", "identity");
    request.setRawHeader("User-Agent", "dsmsg/" DSMSG_VERSION);
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    if (!access.token.isEmpty())
        request.setRawHeader("Authorization", "Bearer " + access.token);
    if (!access.authorities.isEmpty() && url.scheme() == QLatin1String("https")) {
        QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
        tls.setCaCertificates(access.authorities);
        request.setSslConfiguration(tls);
    }
    if (located != url) {
        request.setRawHeader("Host",
                             url.adjusted(QUrl::RemoveUserInfo).authority(QUrl::FullyEncoded).toLatin1());
        request.setPeerVerifyName(url.host());
    }
    return request;
}

QString notHttp()
{
    return QStringLiteral("the answer is not HTTP");
}

QString failureInWords(const QNetworkReply& reply)
{
    switch (reply.error()) {
    case QNetworkReply::ConnectionRefusedError:
        return QStringLiteral("nothing listens there");
    case QNetworkReply::HostNotFoundError:
        return QStringLiteral("unknown host name");
    case QNetworkReply::RemoteHostClosedError:
        return QStringLiteral("closed the connection without an answer");
    case QNetworkReply::SslHandshakeFailedError:
        return reply.errorString() +
               QLatin1String("; if this node has no TLS, name it with http:// in the list of nodes");
    case QNetworkReply::ProtocolFailure:
    case QNetworkReply::ProtocolInvalidOperationError:
        return notHttp();
    default:
        return reply.errorString();
    }
}

std::optional<Milliseconds> retryAfterOf(const QNetworkReply& reply)
{
    bool isNumber = false;
    const int seconds = reply.rawHeader("Retry-After").toInt(&isNumber);
    if (!isNumber || seconds < 0)
        return std::nullopt;
    return std::chrono::seconds(seconds);
}

Http::Http(const QNetworkProxy& proxy, Access access)
    : access_(std::move(access))
{
    manager_.setProxy(proxy);
    manager_.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    acceptPartialChains(manager_);
}

Http::~Http() = default;

void Http::start(const HttpRequest& request, QObject* owner, Answer answer)
{
    if (nextRefresh_.hasExpired()) {
        access_.refresh();
        nextRefresh_.setRemainingTime(betweenRefreshes);
    }
    QNetworkRequest head = requestTo(localReads_ ? request.local().url : request.url, hosts_, access_);
    head.setRawHeader("Accept", "application/json");
    const QByteArray expected = request.staysInCluster ? access_.expectedCluster() : QByteArray();
    if (!expected.isEmpty())
        head.setRawHeader(expectedClusterHeader, expected);
    QNetworkReply* reply = nullptr;
    if (request.method == HttpRequest::Method::Post || request.method == HttpRequest::Method::Put) {
        head.setHeader(QNetworkRequest::ContentTypeHeader, request.contentType);
        head.setHeader(QNetworkRequest::ContentLengthHeader, request.body.size());
        const QByteArray verb = request.method == HttpRequest::Method::Post ? "POST" : "PUT";
        // Qt emits no requestSent() for an empty body, but does for a request without one.
        reply = request.body.isEmpty() ? manager_.sendCustomRequest(head, verb)
                                       : manager_.sendCustomRequest(head, verb, request.body);
    } else if (request.method == HttpRequest::Method::Delete) {
        head.setHeader(QNetworkRequest::ContentTypeHeader, request.contentType);
        reply = manager_.deleteResource(head);
    } else {
        // A node of release 1.2 reads its own copy without the header, as in a rolling upgrade.
        if (request.prefersFresh || (!localReads_ && lacksConsistency(request)))
            head.setRawHeader("Prefer", "fresh");
        reply = manager_.get(head);
    }

    const auto progress = std::make_shared<Progress>();
    progress->clock.start();
    connect(reply, &QNetworkReply::requestSent, reply, [progress] { progress->sent = true; });
    connect(reply, &QNetworkReply::sslErrors, reply, [progress](const QList<QSslError>& errors) {
        if (const auto bad = std::ranges::find_if_not(errors, isPartialChain); bad != errors.end())
            progress->distrust = distrustInWords(*bad);
    });
    connect(reply, &QNetworkReply::uploadProgress, reply,
            [progress](qint64 sent, qint64) { progress->uploaded = sent; });
    connect(reply, &QNetworkReply::downloadProgress, reply, [reply, progress](qint64 received, qint64) {
        if (received > maxBody && !progress->tooLong) {
            progress->tooLong = true;
            breakOff(reply);
        }
    });
    progress->startTimer(reply, request);
    if (request.aliveWithin.count() > 0)
        watch(reply, progress, request, firstLook);
    const QPointer<QObject> guard(owner);
    connect(reply, &QNetworkReply::finished, this,
            [this, reply, progress, guard, request, expected, answer = std::move(answer)] {
                HttpReply result = progress->conclude(*reply, request.url);
                reply->deleteLater();
                if (result.unreachable && manager_.proxy().type() == QNetworkProxy::NoProxy)
                    hosts_.notReached(request.url);
                const bool isUsable = access_.noteCluster(expected, reply->rawHeader(clusterIdHeader));
                if (guard && (!isUsable || (result.status == 401 && hasNewerToken(*reply))))
                    start(request, guard, answer);
                else if (guard)
                    answer(std::move(result));
            });
    // An owner that is gone wants no answer: its request is broken off rather than left to run.
    connect(owner, &QObject::destroyed, reply, [reply] { breakOff(reply); });
}

bool Http::hasNewerToken(const QNetworkReply& refused)
{
    access_.refresh();
    return !access_.token.isEmpty() &&
           refused.request().rawHeader("Authorization") != "Bearer " + access_.token;
}

void Http::watch(QNetworkReply* reply, const std::shared_ptr<Progress>& progress, const HttpRequest& request,
                 Milliseconds after)
{
    QTimer::singleShot(after, reply, [this, reply, progress, request, after] {
        if (!reply->isRunning())
            return;
        auto* const deadline = new QTimer(reply);
        deadline->setSingleShot(true);
        connect(deadline, &QTimer::timeout, reply, [reply, progress] { progress->giveUpAsSilent(*reply); });
        deadline->start(request.aliveWithin);
        awaitLife(reply, progress, request, after, deadline);
    });
}

void Http::awaitLife(QNetworkReply* reply, const std::shared_ptr<Progress>& progress,
                     const HttpRequest& request, Milliseconds after, QTimer* deadline)
{
    if (!looks_) {
        looks_ = std::make_unique<QNetworkAccessManager>();
        looks_->setProxy(manager_.proxy());
        looks_->setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
        acceptPartialChains(*looks_);
    }
    QUrl url = request.url;
    url.setPath(QStringLiteral("/livez"));
    url.setQuery(QString());
    QNetworkReply* const look = sharedLook(*looks_, requestTo(url, hosts_, access_), request.aliveWithin);
    connect(look, &QNetworkReply::finished, deadline, [=, this] {
        if (!reply->isRunning())
            return;
        if (look->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt() > 0) {
            deadline->stop();
            deadline->deleteLater();
            watch(reply, progress, request, 2 * after);
        } else if (look->error() == QNetworkReply::OperationCanceledError) { // only the probe timed out
            QTimer::singleShot(0, deadline,
                               [=, this] { awaitLife(reply, progress, request, after, deadline); });
        } else {
            progress->giveUpAsSilent(*reply);
        }
    });
}

} // namespace dsmsg::client

#include "moc_Http.cpp"
