// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node started with --join asks the cluster to take it in, again and again until it is a member: the nodes
// that it knows may be down or without a leader just now. A node started with --peers does the same when a
// cluster runs without it and all members are among those peers, as after a restore. A removed member does
// not ask; with an empty directory it is a new node, and asks.
#pragma once

#include <string>
#include <vector>

#include <QNetworkAccessManager>
#include <QObject>
#include <QStringList>
#include <QTimer>

#include "core/base/HostAddresses.h"
#include "core/node/Gateway.h"
#include "core/server/NodeCalls.h"

namespace dsmsg::server {

/// Lives in the thread of its gateway.
class Joiner : public QObject
{
    Q_OBJECT
public:
    struct Self
    {
        std::string id;
        std::string url;
    };
    /// `gateway` outlives it. Begins at once.
    Joiner(node::Gateway& gateway, Self self, NodeCalls calls, const std::string& joinUrl);
    Joiner(node::Gateway& gateway, Self self, NodeCalls calls, const std::vector<std::string>& peerUrls);

private:
    void look();
    void lookAtPeers();
    /// Builds a request for `url`, directed to the current address of its host.
    QNetworkRequest requestTo(const QUrl& url) const;
    /// Whether `members`, as a peer has reported them, are all among this node's peers.
    bool arePeers(const QJsonArray& members) const;
    void ask();
    void answered(QNetworkReply* reply, const QUrl& asked);
    QString obstacleIn(QNetworkReply& reply) const;
    void complain(const QUrl& asked, const QString& obstacle);

    node::Gateway& gateway_;
    const Self self_;
    NodeCalls calls_;
    QStringList peers_; ///< none: started with --join
    qsizetype nextPeer_ = 0;
    QUrl first_;
    QUrl next_; ///< the leader, when the first node has named it
    QNetworkAccessManager network_;
    MovedHosts hosts_;
    QTimer retry_;
    QStringList complaints_; ///< the obstacles that were logged last
};

} // namespace dsmsg::server
