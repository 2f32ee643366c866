// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a person types to name nodes: "127.0.0.1:8000", "https://a:8000, b:8001", where both are https.
#pragma once

#include <QList>
#include <QString>
#include <QUrl>

namespace dsmsg::monitor {

struct NodeAddresses
{
    QList<QUrl> urls; ///< base URLs with a port
    bool hasScheme = false; ///< the text begins with one; otherwise `urls` begin with http, as a guess
    QString problem;  ///< what is wrong and what to do; empty: nothing
};

NodeAddresses readAddresses(const QString& text);

bool isSecure(const QUrl& url);
/// The URL with https and the same port: a node serves both schemes on one port.
QUrl secured(QUrl url);

} // namespace dsmsg::monitor
