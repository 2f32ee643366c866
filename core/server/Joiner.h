// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node started with --join asks the cluster to take it in, again and again until it is a member: the nodes
// that it knows may be down or without a leader just now. If --join names several, it asks them in turn, as
// soon as one reports a cluster without this node. A node started with --peers asks only if all members of
// that cluster are among those peers, as after a restore. A removed member does not ask; with an empty
// directory it is a new node, and asks.
#pragma once

#include <string>

#include <QNetworkAccessManager>
#include <QObject>
#include <QStringList>
#include <QTimer>

#include "core/base/HostAddresses.h"
#include "core/node/Gateway.h"
#include "core/node/NodeOptions.h"
#include "core/server/NodeCalls.h"

namespace dsmsg::server {

/// Lives in the thread of its gateway.
class Joiner : public QObject
{
    Q_OBJECT
public:
    /// `gateway` outlives it, and `options` name other nodes. Begins at once.
    Joiner(node::Gateway& gateway, const node::NodeOptions& options, NodeCalls calls);

private:
    struct Self
    {
        std::string id;
        std::string url;
    };

    void look();
    void tellWait(const std::string& explain);
    void lookAtPeers();
    /// Builds a request for `url`, directed to the current address of its host.
    QNetworkRequest requestTo(const QUrl& url) const;
    /// Whether this node is to be added to `members`, as a peer has reported them.
    bool isMissingFrom(const QJsonArray& members) const;
    void ask();
    void answered(QNetworkReply* reply, const QUrl& asked);
    QString obstacleIn(QNetworkReply& reply) const;
    void complain(const QUrl& asked, const QString& obstacle);

    node::Gateway& gateway_;
    const Self self_;
    NodeCalls calls_;
    const bool joins_;  ///< started with --join
    QStringList peers_; ///< none: --join names one node, which is asked at once
    qsizetype nextPeer_ = 0;
    QUrl first_;
    QUrl next_; ///< the leader, when the first node has named it
    QNetworkAccessManager network_;
    MovedHosts hosts_;
    QTimer retry_;
    QStringList complaints_; ///< the obstacles that were logged last
    std::string awaited_;    ///< what was logged last of the wait for a cluster
};

} // namespace dsmsg::server
