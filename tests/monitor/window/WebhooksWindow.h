// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the tests of the page of webhooks share: real nodes with tokens, the real deliverer, a receiver on
// loopback, and the window.
#pragma once

#include <QProcess>
#include <QTcpServer>

#include "tests/monitor/window/QueuesWindow.h"
#include "tests/support/process/ProcessCluster.h"

namespace dsmsg::test {

class WebhookReceiver
{
public:
    struct Request
    {
        QHash<QByteArray, QByteArray> headers; ///< names in lower case
        QByteArray body;

        /// Verifies the signature as Standard Webhooks specify it.
        bool isSignedWith(const QString& secret) const;
    };

    WebhookReceiver();

    QString url() const { return u"http://127.0.0.1:%1/events"_s.arg(server_.serverPort()); }

    int status = 200;
    QByteArray answer = "thank you";
    QByteArray headers; ///< of the answer, each with its line end
    QList<Request> requests;

private:
    void read(QTcpSocket& socket);

    QTcpServer server_;
};

class WebhooksWindow : public QueuesWindow
{
public:
    ~WebhooksWindow() { stopDeliverer(); }

    /// Starts three nodes, closes them with an administrator's token, and connects with that.
    bool start();
    ProcessCluster& nodes() { return nodes_; }
    bool startDeliverer();
    void stopDeliverer();

    QString newToken(const QString& name, const QString& rights);
    /// Connects through a follower.
    bool connectAs(const QString& name, const QString& token);
    bool connectAsRoot() { return connectAs(u"root"_s, root_); }

    /// Opens the page with these arguments, and takes the pointer off it.
    void visit(const QString& json) { open(json, u"webhooks"_s); }
    /// Clicks the text that is exactly this: a choice, an entry of a menu, or a cell.
    bool choose(const QString& text);
    /// Waits for a row or a figure whose accessible name contains all of these.
    bool reads(const QStringList& parts);
    /// Waits until no accessible name contains all of these.
    bool lacks(const QStringList& parts);
    /// Waits for the secret that the page shows, and closes its panel with `button`.
    QString takeSecret(const QString& button);
    /// Prints what the window shows, if the test has failed.
    void explainFailure();
    /// What is cut or overlaps, in light and dark and in two sizes. Keeps the pictures.
    QStringList flaws(const QString& picture);

private:
    bool hasItem(const QStringList& parts);

    ProcessCluster nodes_{withSlowElections()};
    QProcess deliverer_;
    QString root_;
};

} // namespace dsmsg::test
