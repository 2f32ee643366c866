// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rights of the bridge's token, for the cases in which the cluster's refusal would come too late or not
// at all.
#pragma once

#include <QJsonObject>

#include "core/messaging/Token.h"

namespace dsmsg::bridge {

class Rights
{
public:
    /// Assumes all rights.
    Rights();
    /// From the answer to GET /whoami.
    explicit Rights(const QJsonObject& token);

    /// Whether the token may use this sender. In a batch, later messages would overtake a refused one.
    bool maySendAs(const QString& sender) const;
    /// Why the token may not read all messages of `filter`, or all messages if there is none. Empty: it may.
    /// A node of an earlier version leaves unreadable messages out of a page, with no sign of them.
    std::string whyNotReadAll(const std::optional<messaging::TopicFilter>& filter) const;

private:
    messaging::Token token_;
};

} // namespace dsmsg::bridge
