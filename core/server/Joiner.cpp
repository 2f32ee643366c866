// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/server/Joiner.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLoggingCategory>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QPointer>
#include <algorithm>
#include <chrono>

#include "core/base/BreakOff.h"
#include "core/base/JsonWriter.h"

Q_LOGGING_CATEGORY(lcJoin, "dsmsg.join")

namespace dsmsg::server {

namespace {

constexpr std::chrono::milliseconds retryInterval{1000};
constexpr std::chrono::milliseconds joinedWithin{10'000};
constexpr qint64 membersBytesMax = 1 << 20;

QUrl membersUrl(QUrl base)
{
    base.setPath(QStringLiteral("/cluster/members"));
    return base;
}

} // namespace

Joiner::Joiner(node::Gateway& gateway, Self self, NodeCalls calls, const std::string& joinUrl)
    : gateway_(gateway)
    , self_(std::move(self))
    , calls_(std::move(calls))
    , first_(membersUrl(QUrl(QString::fromStdString(joinUrl))))
    , next_(first_)
    , network_(this)
    , retry_(this)
{
    network_.setProxy(QNetworkProxy::NoProxy);
    retry_.setSingleShot(true);
    connect(&retry_, &QTimer::timeout, this, &Joiner::look);
    retry_.start(0);
}

Joiner::Joiner(node::Gateway& gateway, Self self, NodeCalls calls, const std::vector<std::string>& peerUrls)
    : Joiner(gateway, std::move(self), std::move(calls), peerUrls.front())
{
    for (const std::string& url : peerUrls)
        peers_.append(QString::fromStdString(url));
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
            qCWarning(
                lcJoin,
                "This node was removed from cluster %s and does not ask to be taken in again. To take it back: "
                "dsmsg cluster add %s %s",
                toHex(members.cluster).c_str(), joiner->self_.id.c_str(), joiner->self_.url.c_str());
            return;
        }
        const bool member = members.formed() && members.findUrl(joiner->self_.url) != nullptr;
        if (member)
            qCInfo(lcJoin, "This node is a member of cluster %s.", toHex(members.cluster).c_str());
        else if (joiner->peers_.isEmpty())
            joiner->ask();
        else if (!members.formed())
            joiner->lookAtPeers();
    });
}

QNetworkRequest Joiner::requestTo(const QUrl& url) const
{
    return calls_.request(url, hosts_.locate(url));
}

void Joiner::lookAtPeers()
{
    first_ = next_ = membersUrl(QUrl(peers_[turn_++ % peers_.size()]));
    QNetworkReply* reply = network_.get(requestTo(first_));
    breakOffAfter(reply, joinedWithin);
    connect(reply, &QNetworkReply::finished, this, [this, reply] {
        reply->deleteLater();
        if (reply->error() == QNetworkReply::ConnectionRefusedError)
            hosts_.notReached(first_);
        if (reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).isNull())
            calls_.unanswered();
        const QByteArray body = reply->isOpen() ? reply->read(membersBytesMax) : QByteArray();
        const QJsonObject told = QJsonDocument::fromJson(body).object();
        if (!arePeers(told[QLatin1String("members")].toArray()))
            return retry_.start(retryInterval);
        qCInfo(lcJoin, "The nodes of --peers are a cluster without this one: asking them to add this node.");
        ask();
    });
}

/// If not, the peers wait for this node to form a cluster with them, or know it by another name.
bool Joiner::arePeers(const QJsonArray& members) const
{
    return members.size() == peers_.size() && std::ranges::all_of(members, [this](const QJsonValue& member) {
               return peers_.contains(member[QLatin1String("url")].toString());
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
    if (status == 0) {
        hosts_.notReached(asked);
        calls_.unanswered();
    }
    if (status != 200) {
        const QString said =
            status == 0 ? reply->errorString() : QString::fromUtf8(reply->readAll().left(500));
        if (std::exchange(complaint_, said) != said)
            qCWarning(lcJoin, "%s has not taken this node in yet: %s", qPrintable(asked.toString()),
                      qPrintable(said));
    }
    retry_.start(retryInterval);
}

} // namespace dsmsg::server

#include "moc_Joiner.cpp"
