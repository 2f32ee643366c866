// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which nodes ClusterMonitor looks at: those it was told, and those that they name; no node twice, though it
// may have two addresses.
#include <algorithm>

#include <QJsonArray>

#include "app/monitor/cluster/ClusterMonitor.h"
#include "app/monitor/cluster/NodeAddress.h"
#include "app/monitor/cluster/NodeClient.h"
#include "app/monitor/cluster/Outages.h"
#include "app/monitor/cluster/Requests.h"

namespace dsmsg::monitor {

namespace {

constexpr int nodesMax = 32;

} // namespace

void ClusterMonitor::add(const QUrl& url)
{
    if (url.host().isEmpty() || nodes_.byUrl(url) || twins_.contains(url.authority()) ||
        nodes_.count() >= nodesMax)
        return;
    auto* node = new NodeState(url, this);
    auto client = std::make_unique<NodeClient>(*node, requests_, nullptr);
    client->setRunning(autoRefresh_);
    client->setSparing(sparing_);
    NodeClient* const raw = client.get();
    connect(raw, &NodeClient::answered, this,
            [this, raw](const QJsonObject& status) { takeStatus(*raw, status); });
    connect(raw, &NodeClient::linkChanged, this, [this, node, outage = NodeOutage()]() mutable {
        if (const auto event = outage.look(*node))
            events_.add(*event);
        look();
    });
    connect(raw, &NodeClient::wantsTls, this, [this, node] { changeToTls(node); });
    connect(raw, &NodeClient::polled, this, &ClusterMonitor::polled);
    connect(raw, &NodeClient::waiting, this, &ClusterMonitor::takeSoon);
    connect(raw, &NodeClient::sampled, this, [this, node](const SamplePtr& sample) {
        Q_EMIT sampled(node, sample);
        look();
    });
    connect(raw, &NodeClient::happened, this, [this, node](const RaftEvent& event) {
        events_.add(event);
        Q_EMIT happened(node, event);
    });
    clients_.push_back(std::move(client));
    nodes_.insert(node);
}

/// Switches the node to https, and the whole connection too if no other node has answered in the clear.
void ClusterMonitor::changeToTls(NodeState* node)
{
    const QUrl url = secured(node->url());
    drop(node);
    if (!secure_ &&
        std::ranges::none_of(nodes_.nodes(), [](const NodeState* other) { return other->answers(); })) {
        client::Access access = requests_.access();
        secure_ = access.alwaysEncrypted = true;
        requests_.setAccess(access);
    }
    add(url);
    look();
}

QUrl ClusterMonitor::addressOf(const QString& memberUrl) const
{
    return secure_ ? secured(QUrl(memberUrl)) : QUrl(memberUrl);
}

void ClusterMonitor::drop(NodeState* node)
{
    const auto client =
        std::find_if(clients_.begin(), clients_.end(), [node](const auto& c) { return &c->state() == node; });
    if (client == clients_.end())
        return;
    if (selected_ == node)
        select(nullptr);
    nodes_.remove(node);
    if (picture_.leader == node)
        picture_.leader = nullptr;
    setTarget();
    // Both may be in the middle of telling us something.
    (*client)->disconnect(this);
    (*client)->stop();
    NodeClient* const old = client->release();
    clients_.erase(client);
    connect(old, &QObject::destroyed, node, &QObject::deleteLater);
    old->deleteLater();
}

void ClusterMonitor::takeStatus(NodeClient& client, const QJsonObject& status)
{
    NodeState& node = client.state();
    const QString cluster = status[u"consensus"][u"cluster_id"].toString();
    if (wasRestored(node, cluster)) {
        clusterId_ = cluster;
        Q_EMIT restored();
    }
    if (!cluster.isEmpty() && !clusterId_.isEmpty() && cluster != clusterId_) {
        client.setForeign(tr("It belongs to cluster %1, the others to %2. Remove it from the list, or "
                             "connect to its own cluster.")
                              .arg(cluster.left(8), clusterId_.left(8)));
        look();
        return;
    }
    if (isTwin(node, status)) {
        twins_.insert(node.url().authority(), status[u"node_id"].toString());
        drop(&node);
        return;
    }
    if (clusterId_.isEmpty() && !cluster.isEmpty())
        clusterId_ = cluster;
    node.takeStatus(status);
    followPeers(node, status);
    // The picture may be older than this answer, and a node that has stopped names no peers.
    if (&node == picture_.leader && status[u"consensus"][u"role"].toString() == u"Leader")
        dropFormerMembers(node, status);
    look();
}

/// A known node now has another cluster id, and no other node answers with the old one. So the cluster was
/// restored from a backup or recovered, and the new id is its successor.
bool ClusterMonitor::wasRestored(const NodeState& node, const QString& cluster) const
{
    if (cluster.isEmpty() || cluster == clusterId_ || node.clusterId() != clusterId_ || clusterId_.isEmpty())
        return false;
    return std::none_of(nodes_.nodes().begin(), nodes_.nodes().end(), [&](const NodeState* other) {
        return other != &node && other->answers() && other->clusterId() == clusterId_;
    });
}

bool ClusterMonitor::isTwin(const NodeState& node, const QJsonObject& status) const
{
    const QString id = status[u"node_id"].toString();
    const QString incarnation = status[u"incarnation"].toString();
    return std::any_of(nodes_.nodes().begin(), nodes_.nodes().end(), [&](const NodeState* other) {
        return other != &node && other->id() == id && other->sample() &&
               other->sample()->incarnation == incarnation;
    });
}

void ClusterMonitor::followPeers(const NodeState& node, const QJsonObject& status)
{
    const QJsonObject links = status[u"peer_status"].toObject();
    // A follower that is behind may still name a member that has been removed.
    const bool knowsBest = picture_.leader == nullptr || picture_.leader == &node;
    const QJsonArray peers = knowsBest ? status[u"peers"].toArray() : QJsonArray();
    for (const QJsonValue& peer : peers) {
        // Known under another address, such as "localhost".
        if (!nodes_.byId(links[peer.toString()][u"id"].toString()))
            add(addressOf(peer.toString()));
    }
    if (!nodes_.byId(status[u"consensus"][u"leader_id"].toString()))
        add(addressOf(status[u"consensus"][u"leader_url"].toString()));
}

/// Drops the nodes that the leader does not list as members. One that has never answered has no id, so its
/// address decides. An address that the user gave may be the only way to a member, so it stays until all
/// members answer at other addresses.
void ClusterMonitor::dropFormerMembers(const NodeState& leader, const QJsonObject& status)
{
    QStringList members{leader.id()};
    bool allAnswer = true;
    const QJsonObject links = status[u"peer_status"].toObject();
    for (auto link = links.begin(); link != links.end(); ++link) {
        const NodeState* member = nodes_.byId(link.value()[u"id"].toString());
        allAnswer = allAnswer && member != nullptr && member->answers();
        members.append(link.value()[u"id"].toString());
        members.append(QUrl(link.key()).authority());
    }
    const auto shown = nodes_.nodes();
    for (NodeState* node : shown) {
        const bool hasId = !node->id().isEmpty();
        if (node == &leader || (hasId && members.contains(node->id())) ||
            members.contains(node->url().authority()))
            continue;
        const bool isStranger =
            node->link() == NodeState::Link::WrongCluster || node->link() == NodeState::Link::NotDsmsg;
        if (!given_.contains(node->url().authority()) || (hasId && !isStranger) ||
            (allAnswer && node->link() == NodeState::Link::Down))
            drop(node);
    }
}

} // namespace dsmsg::monitor
