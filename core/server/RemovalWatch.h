// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node that was removed while it was down does not learn of it: its log ends earlier, and no leader sends
// it more. So while it has no leader, it asks the members that it knows for their leader, and that leader for
// the members. It uses HTTP, because no member has a link to it any more, and earlier versions answer too.
#pragma once

#include <string>

#include <QNetworkAccessManager>
#include <QObject>
#include <QTimer>
#include <QUrl>

#include "core/node/Gateway.h"
#include "core/server/NodeCalls.h"

class QNetworkReply;

namespace dsmsg::server {

/// Lives in the thread of its gateway.
class RemovalWatch : public QObject
{
    Q_OBJECT
public:
    /// `gateway` outlives it. `url`: of this node.
    RemovalWatch(node::Gateway& gateway, std::string url, NodeCalls calls);

private:
    void look();
    void ask(const QUrl& node);
    void answered(QNetworkReply* reply);

    node::Gateway& gateway_;
    const std::string url_;
    NodeCalls calls_;
    QString cluster_;      ///< this node's cluster id
    std::size_t nextMember_ = 0;
    bool asksLeader_ = false;
    bool toldOfRefusal_ = false;
    QNetworkAccessManager network_;
    QTimer next_;
};

} // namespace dsmsg::server
