// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/server/RemovalWatch.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLoggingCategory>
#include <QNetworkReply>
#include <QPointer>
#include <chrono>

#include "core/base/BreakOff.h"

Q_DECLARE_LOGGING_CATEGORY(lcJoin)

namespace dsmsg::server {

namespace {

/// The pause between two checks for a removal. It is longer than any election of a healthy cluster.
constexpr std::chrono::milliseconds interval{3000};
constexpr std::chrono::milliseconds removalAnswerTime{2000};
constexpr qint64 removalAnswerBytesMax = 1 << 20;

} // namespace

RemovalWatch::RemovalWatch(node::Gateway& gateway, std::string url, NodeCalls calls)
    : gateway_(gateway)
    , url_(std::move(url))
    , calls_(std::move(calls))
    , network_(this)
    , next_(this)
{
    NodeCalls::prepare(network_);
    next_.setSingleShot(true);
    connect(&next_, &QTimer::timeout, this, &RemovalWatch::look);
    next_.start(interval);
}

void RemovalWatch::look()
{
    gateway_.ask(node::GetStatus{}, [watch = QPointer<RemovalWatch>(this)](const node::NodeStatus& status) {
        if (!watch)
            return;
        const auto& configuration = status.raft.configuration;
        std::vector<std::string> others;
        for (const raft::Member& member : configuration.members) {
            if (member.url != watch->url_)
                others.push_back(member.url);
        }
        // A node whose URL has changed would take the leader's list for a removal.
        if (status.raft.leader || status.raft.removed || !configuration.formed() || others.empty() ||
            configuration.findUrl(watch->url_) == nullptr)
            return watch->next_.start(interval);
        watch->cluster_ = QString::fromStdString(toHex(configuration.cluster));
        watch->asksLeader_ = false;
        watch->ask(QUrl(QString::fromStdString(others[watch->nextMember_++ % others.size()])));
    });
}

void RemovalWatch::ask(const QUrl& node)
{
    QNetworkRequest request = calls_.request(node, node.resolved(QUrl(QStringLiteral("/status"))));
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    QNetworkReply* reply = network_.get(request);
    breakOffAfter(reply, removalAnswerTime);
    connect(reply, &QNetworkReply::finished, this, [this, reply] { answered(reply); });
}

void RemovalWatch::answered(QNetworkReply* reply)
{
    reply->deleteLater();
    calls_.learnFrom(*reply);
    if (const std::string refusal = calls_.refusalIn(*reply);
        !refusal.empty() && !std::exchange(toldOfRefusal_, true))
        qCWarning(
            lcJoin,
            "This node has no leader, and cannot ask whether it was removed: %s. dsmsg cluster members shows it.",
            refusal.c_str());
    const QByteArray body = reply->isOpen() ? reply->read(removalAnswerBytesMax) : QByteArray();
    const QJsonObject status = QJsonDocument::fromJson(body).object();
    const QJsonObject consensus = status.value(QLatin1String("consensus")).toObject();
    const bool ours = consensus.value(QLatin1String("cluster_id")).toString() == cluster_;
    // Only a leader that serves knows the current members.
    const bool leads = consensus.value(QLatin1String("role")).toString() == QLatin1String("Leader") &&
                       consensus.value(QLatin1String("serving")).toBool();
    const QString leader = consensus.value(QLatin1String("leader_url")).toString();
    if (ours && !leads && !leader.isEmpty() && !std::exchange(asksLeader_, true))
        return ask(QUrl(leader));
    const bool known = status.value(QLatin1String("peers")).toArray().contains(QString::fromStdString(url_));
    if (ours && leads && !known)
        gateway_.removalHeard();
    next_.start(interval);
}

} // namespace dsmsg::server

#include "moc_RemovalWatch.cpp"
