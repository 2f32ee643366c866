// SPDX-License-Identifier: GPL-3.0-or-later
//
// The web server of a customer, on a free port of 127.0.0.1. It accepts webhooks, and fails now and then.
#pragma once

#include <QTcpServer>
#include <QUrl>

namespace dsmsg::monitor {

class ExampleReceiver : public QObject
{
public:
    ExampleReceiver();

    QUrl url() const;
    /// Why it does not listen; empty: it does.
    QString problem() const { return server_.isListening() ? QString() : server_.errorString(); }

private:
    void answer(QTcpSocket& socket);

    QTcpServer server_;
    int requests_ = 0;
};

} // namespace dsmsg::monitor
