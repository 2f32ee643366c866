// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/TakeOver.h"

#include <QEventLoop>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/bridge/ClaimWatch.h"
#include "app/bridge/Engines.h"
#include "core/client/Client.h"

namespace dsmsg::bridge {

namespace {

constexpr const char* formerWaits = "If the bridge of the former cluster runs, it waits from now on";

Error senseless(std::string why)
{
    return {Error::Kind::Invalid, std::move(why)};
}

using BodyReceiver = std::function<void(Result<QByteArray>)>;

void askForNewest(client::Client& client, BodyReceiver receiver)
{
    const QString query = QStringLiteral("limit=1&before=%1").arg(INT64_MAX);
    client.request({client::HttpRequest::Method::Get, QStringLiteral("/messages"), query, {}},
                   client::Client::To::AnyNode, std::move(receiver));
}

Result<QJsonObject> askCluster(const ClusterSettings& cluster,
                               const std::function<void(client::Client&, BodyReceiver)>& ask)
{
    client::Client::Options options;
    options.endpoints = cluster.nodes;
    options.access = cluster.access;
    client::Client client(options);
    QEventLoop loop;
    Result<QJsonObject> said = QJsonObject();
    ask(client, [&](const Result<QByteArray>& answer) {
        if (answer)
            said = QJsonDocument::fromJson(*answer).object();
        else
            said = Error{Error::Kind::Io, "the cluster: " + answer.error().text};
        QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
    });
    loop.exec();
    return said;
}

/// The seq after which the bridge goes on. `newest`: a page with the last message that the token may read.
Result<quint64> seqBefore(const QString& from, const QJsonObject& newest, const Position& stored)
{
    const quint64 beforeFirst = std::max<quint64>(quint64(newest[u"first_seq"].toInteger()), 1) - 1;
    const quint64 last = std::max(quint64(newest[u"messages"][0][u"seq"].toInteger()), beforeFirst);
    if (from == u"first" || from == u"next")
        return from == u"first" ? beforeFirst : last;
    if (const auto shared = lastSharedSeq(stored.clusterId, newest[u"cluster_id"].toString());
        shared && from.isEmpty())
        return std::min(*shared, stored.seq);
    const quint64 seq = from.toULongLong();
    if (seq == 0 || seq > last + 1)
        return senseless(
            "say where to continue: --from first sends all messages of this cluster, --from next only new "
            "ones, and --from SEQ those from a seq between 1 and " +
            std::to_string(last + 1));
    return seq - 1;
}

Result<void> checkForeign(Side& side, const QJsonObject& said)
{
    const QString clusterId = said[u"cluster_id"].toString();
    if (clusterId.isEmpty())
        return Error{Error::Kind::Busy, "the cluster has not been formed yet. Start its nodes first"};
    const auto claim = side.claim();
    if (!claim)
        return Error{Error::Kind::Io, claim.error().text};
    if (claim->clusterId.isEmpty() || claim->clusterId == clusterId)
        return senseless("no other cluster has its position, so there is nothing to take over");
    return {};
}

Result<std::string> takeOverTarget(const ClusterSettings& cluster, Target& target, const QString& from)
{
    const auto newest = askCluster(cluster, askForNewest);
    if (const auto foreign = newest ? checkForeign(target, *newest) : newest.error(); !foreign)
        return foreign.error();
    const auto stored = target.open();
    if (!stored)
        return stored.error();
    const Position former = stored->value_or(Position());
    const auto seq = seqBefore(from, *newest, former);
    if (const auto moved =
            seq ? target.store({}, {newest->value(u"cluster_id").toString(), *seq}) : seq.error();
        !moved)
        return moved.error();
    return "it now serves this cluster, from message " + std::to_string(*seq + 1) + " on. " + formerWaits +
           "; to give the position back, run this with its file and --from " + std::to_string(former.seq + 1);
}

Result<std::string> takeOverSource(const ClusterSettings& cluster, Source& source)
{
    const auto own = askCluster(cluster, &client::Client::whoami);
    const auto foreign = own ? checkForeign(source, *own) : own.error();
    if (const auto opened = foreign ? source.open(own->value(u"cluster_id").toString()) : foreign; !opened)
        return opened.error();
    return "it now serves this cluster, which gets all messages that the other side has. " +
           std::string(formerWaits);
}

} // namespace

Result<std::string> takeOver(const Settings& settings, const QString& name, const QString& from)
{
    const auto bridge = std::ranges::find(settings.bridges, name, &BridgeSettings::name);
    if (bridge == settings.bridges.end())
        return senseless("the file has no bridge of that name");
    if (bridge->worksOnQueue)
        return senseless("it works on a queue, and has no position");
    const Engine& engine = *findEngine(bridge->engine);
    if (bridge->outgoing)
        return takeOverTarget(settings.cluster, *engine.target(*bridge), from);
    if (!from.isEmpty())
        return senseless("an incoming bridge reads all that the other side has; leave out --from");
    return takeOverSource(settings.cluster, *engine.source(*bridge));
}

} // namespace dsmsg::bridge
