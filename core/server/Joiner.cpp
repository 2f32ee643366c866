// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/server/Joiner.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLoggingCategory>
#include <QNetworkReply>
#include <QPointer>
#include <algorithm>
#include <chrono>
#include <utility>

#include "core/base/BreakOff.h"
#include "core/base/JsonWriter.h"

Q_LOGGING_CATEGORY(lcJoin, "dsmsg.join")

namespace dsmsg::server {

namespace {

constexpr std::chrono::milliseconds retryInterval{1000};
constexpr std::chrono::milliseconds joinedWithin{10'000};
constexpr qint64 membersBytesMax = 1 << 20;
constexpr qsizetype complaintsMax = 4;

QUrl membersUrl(QUrl base)
{
    base.setPath(QStringLiteral("/cluster/members"));
    return base;
}

} // namespace

Joiner::Joiner(node::Gateway& gateway, const node::NodeOptions& options, NodeCalls calls)
    : gateway_(gateway)
    , self_{options.id, options.advertiseUrl}
    , calls_(std::move(calls))
    , joins_(!options.joinUrls.empty())
    , network_(this)
    , retry_(this)
{
    for (const std::string& url : joins_ ? options.joinUrls : options.peerUrls)
        peers_.append(QString::fromStdString(url));
    if (joins_ && peers_.size() == 1 && !options.isFounder())
        first_ = next_ = membersUrl(QUrl(peers_.takeFirst()));
    else if (joins_ && !options.isFounder())
        qCInfo(lcJoin, "--join does not name this node, %s, so it forms no cluster.", self_.url.c_str());
    NodeCalls::prepare(network_);
    retry_.setSingleShot(true);
    connect(&retry_, &QTimer::timeout, this, &Joiner::look);
    retry_.start(0);
}

/// Already a member? Then there is nothing left to do. A removed node stays out: the administrator who
/// removed it did not expect a restart to undo that.
void Joiner::look()
{
    gateway_.ask(node::GetStatus{}, [self = QPointer<Joiner>(this)](const node::NodeStatus& status) {
        Joiner* const joiner = self;
        if (joiner == nullptr)
            return;
        const auto& members = status.raft.configuration;
        if (status.raft.removed) {
            qCWarning(lcJoin,
                      "This node was removed from cluster %s and does not rejoin by itself. To add it again: "
                      "dsmsg cluster add %s %s",
                      toHex(members.cluster).c_str(), joiner->self_.id.c_str(), joiner->self_.url.c_str());
            return;
        }
        const bool member = members.formed() && members.findUrl(joiner->self_.url) != nullptr;
        // A leader that feeds this node is adding it, or committing its removal, which a request would undo.
        const bool isFed = members.formed() && status.raft.leader != ServerId() &&
                           status.raft.sinceLeaderContact < retryInterval;
        if (member)
            qCInfo(lcJoin, "This node is a member of cluster %s.", toHex(members.cluster).c_str());
        else if (isFed)
            joiner->retry_.start(retryInterval);
        else if (joiner->peers_.isEmpty() || joiner->next_ != joiner->first_)
            joiner->ask();
        else if (!members.formed() || joiner->joins_)
            joiner->lookAtPeers();
        if (!members.formed())
            joiner->tellWait(status.raft.explain);
    });
}

/// Logs why a node with a list of others has no cluster yet, once it has tried all of them.
void Joiner::tellWait(const std::string& explain)
{
    if (nextPeer_ > peers_.size() && !explain.empty() && std::exchange(awaited_, explain) != explain)
        qCInfo(lcJoin, "%s", explain.c_str());
}

QNetworkRequest Joiner::requestTo(const QUrl& url) const
{
    return calls_.request(url, hosts_.locate(url));
}

void Joiner::lookAtPeers()
{
    first_ = next_ = membersUrl(QUrl(peers_[nextPeer_++ % peers_.size()]));
    QNetworkReply* reply = network_.get(requestTo(first_));
    breakOffAfter(reply, joinedWithin);
    connect(reply, &QNetworkReply::finished, this, [this, reply] {
        reply->deleteLater();
        const int status = reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
        if (status == 0)
            hosts_.notReached(first_);
        calls_.learnFrom(*reply);
        const bool isRefused = (status == 401 && !calls_.showsOldSecret()) ||
                               reply->error() == QNetworkReply::SslHandshakeFailedError;
        if (joins_ && isRefused)
            complain(first_, obstacleIn(*reply));
        const QByteArray body = reply->isOpen() ? reply->read(membersBytesMax) : QByteArray();
        const QJsonObject told = QJsonDocument::fromJson(body).object();
        if (!isMissingFrom(told[QLatin1String("members")].toArray()))
            return retry_.start(retryInterval);
        if (!joins_)
            qCInfo(lcJoin, "Nodes of --peers are a cluster without this one: asking them to add this node.");
        ask();
    });
}

/// If false, the peers are waiting to form a cluster with this node, or have it as a member, maybe by another
/// name.
bool Joiner::isMissingFrom(const QJsonArray& members) const
{
    return !members.isEmpty() && std::ranges::all_of(members, [this](const QJsonValue& member) {
        const QString url = member[QLatin1String("url")].toString();
        return joins_ ? url.toStdString() != self_.url : peers_.contains(url);
    });
}

void Joiner::ask()
{
    std::string body;
    JsonWriter(body).beginObject().field("id", self_.id).field("url", self_.url).endObject();
    QNetworkRequest request = requestTo(next_);
    request.setHeader(QNetworkRequest::ContentTypeHeader, QByteArrayLiteral("application/json"));
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    QNetworkReply* reply = network_.post(request, QByteArray::fromStdString(body));
    breakOffAfter(reply, joinedWithin);
    connect(reply, &QNetworkReply::finished, this, [this, reply, asked = next_] { answered(reply, asked); });
}

void Joiner::answered(QNetworkReply* reply, const QUrl& asked)
{
    reply->deleteLater();
    const int status = reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    next_ = first_;
    if (status == 307) {
        const QUrl leader = reply->attribute(QNetworkRequest::RedirectionTargetAttribute).toUrl();
        const bool already = leader == asked;
        next_ = already ? first_ : leader;
        retry_.start(already ? retryInterval : std::chrono::milliseconds(0));
        return;
    }
    if (status == 0)
        hosts_.notReached(asked);
    calls_.learnFrom(*reply);
    const bool triesOldSecret = status == 401 && calls_.showsOldSecret();
    if (status != 200 && !triesOldSecret)
        complain(asked, obstacleIn(*reply));
    retry_.start(retryInterval);
}

/// Why a request to join has failed. Refusals are worded for clients, so some become advice for the operator.
QString Joiner::obstacleIn(QNetworkReply& reply) const
{
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    if (reply.error() == QNetworkReply::SslHandshakeFailedError)
        return reply.errorString() +
               QLatin1String(". If it has a certificate, --tls-ca must hold its CA, and --join must name "
                             "a host of that certificate. If it has none, add --tls optional.");
    if (status == 0)
        return reply.errorString();
    if (status == 401)
        return QStringLiteral(
                   "this node has not proved that it belongs to the cluster. If the members have a "
                   "--cluster-secret-file or a --tls-ca, start this node with the same secret and with a "
                   "certificate from that CA. If they have neither, start nodes on several machines with "
                   "--allow-anonymous, and add this one with the token of an administrator: dsmsg cluster add "
                   "%1 %2 --node %3 --token-file FILE")
            .arg(QString::fromStdString(self_.id), QString::fromStdString(self_.url),
                 first_.toString(QUrl::RemovePath));
    const QByteArray body = reply.read(membersBytesMax);
    const QJsonDocument answer = QJsonDocument::fromJson(body);
    const QString said = answer[u"reason"].toString(QString::fromUtf8(body)).left(500);
    const Code code = codeOfAnswer(status, answer[u"code"].toString().toStdString(), said.toStdString());
    if (code == Code::MemberExists)
        return said + QLatin1String(" Start this node with another --id and an empty directory.");
    return code == Code::TlsRequired
               ? QStringLiteral("it requires TLS. Start this node with --tls-cert, --tls-key and "
                                "--tls-ca, and with a certificate from the members' CA.")
               : said;
}

/// Logs an obstacle once. It remembers several, because attempts with and without TLS alternate.
void Joiner::complain(const QUrl& asked, const QString& obstacle)
{
    if (complaints_.contains(obstacle))
        return;
    complaints_.append(obstacle);
    if (complaints_.size() > complaintsMax)
        complaints_.removeFirst();
    qCWarning(lcJoin, "%s has not admitted this node yet: %s", qPrintable(asked.toString()),
              qPrintable(obstacle));
}

} // namespace dsmsg::server

#include "moc_Joiner.cpp"
