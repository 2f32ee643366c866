// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds out whether the cluster keeps headers. A node of an earlier version stores a message without its
// headers and does not say so; a probe finds such a node. The other nodes reject messages with headers while
// it is a member.
#pragma once

#include <functional>

#include <QDeadlineTimer>

#include "core/client/Client.h"

namespace dsmsg::bridge {

class HeaderSupport
{
public:
    explicit HeaderSupport(client::Client& client)
        : client_(client)
    {
    }

    /// The cluster has stored a message with headers, and so will store later ones.
    bool isProven() const { return isProven_; }
    /// Why the cluster keeps no headers. Empty: no reason is known.
    const QString& obstacle() const { return obstacle_; }

    bool needsCheck() const { return !isProven_ && validity_.hasExpired(); }
    /// Probes each configured node, and calls `done` later. Fails if no node answers.
    void check(const std::function<void(Result<void>)>& done);

    /// The cluster has acknowledged a message with headers.
    void noteStored() { isProven_ = true; }
    /// A message with headers was not stored. Returns whether the version of a node is the reason.
    bool noteRejection(const client::SendResult& result);

private:
    client::Client& client_;
    bool isProven_ = false;
    QString obstacle_;
    QDeadlineTimer validity_; ///< of obstacle_
};

} // namespace dsmsg::bridge
