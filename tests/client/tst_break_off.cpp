// SPDX-License-Identifier: GPL-3.0-or-later
//
// A request is aborted just as it fails.
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>
#include <memory>

#include "FakeNode.h"
#include "core/base/BreakOff.h"
#include "core/client/Http.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg;
using namespace dsmsg::client;
using namespace dsmsg::test;

namespace {

/// Serves without an event loop, so that the signals from the network thread stay queued meanwhile.
class BlockingServer
{
public:
    BlockingServer() { server_.listen(QHostAddress::LocalHost); }

    HttpRequest request() const
    {
        HttpRequest request;
        request.url = QUrl(QStringLiteral("http://127.0.0.1:%1/").arg(server_.serverPort()));
        return request;
    }

    /// True when the client has read the answer and closed the connection.
    bool answerOne(const QByteArray& status)
    {
        if (!server_.waitForNewConnection(patienceMs))
            return false;
        QTcpSocket* const socket = server_.nextPendingConnection();
        if (!socket->waitForReadyRead(patienceMs))
            return false;
        socket->write("HTTP/1.1 " + status + "\r\nConnection: close\r\nContent-Length: 2\r\n\r\n{}");
        return socket->waitForDisconnected(patienceMs);
    }

private:
    QTcpServer server_;
};

} // namespace

class TestBreakOff : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { QTest::failOnWarning(QRegularExpression(QStringLiteral("."))); }

    void aFailureThatIsOnItsWayIsNotHeard()
    {
        BlockingServer server;
        Http http{QNetworkProxy(QNetworkProxy::NoProxy)};
        QList<int> statuses;
        const auto note = [&statuses](const HttpReply& reply) { statuses << reply.status; };
        auto owner = std::make_unique<QObject>();
        http.start(server.request(), owner.get(), note);
        QVERIFY(server.answerOne("503 Service Unavailable"));
        // Once the network thread has served a second request, it is done with the first.
        http.start(server.request(), &http, note);
        QVERIFY(server.answerOne("200 OK"));
        owner.reset();
        QTRY_COMPARE(statuses, QList<int>{200});
    }

    void aFailureThatWasHeardStands()
    {
        QNetworkAccessManager manager;
        manager.setProxy(QNetworkProxy::NoProxy);
        QNetworkReply* const reply = manager.get(QNetworkRequest(deadUrl()));
        connect(reply, &QNetworkReply::errorOccurred, reply, [reply] { breakOff(reply); });
        const QSignalSpy finished(reply, &QNetworkReply::finished);
        QTRY_COMPARE(finished.size(), 1);
        QCOMPARE(reply->error(), QNetworkReply::ConnectionRefusedError);
    }

    void aRequestWithoutAnAnswerEndsInTime()
    {
        const BlockingServer server;
        QNetworkAccessManager manager;
        manager.setProxy(QNetworkProxy::NoProxy);
        QNetworkReply* const reply = manager.get(QNetworkRequest(server.request().url));
        breakOffAfter(reply, Milliseconds(20));
        QTRY_VERIFY(reply->isFinished());
        QCOMPARE(reply->error(), QNetworkReply::OperationCanceledError);
    }
};

DSMSG_SUITE(TestBreakOff)
#include "tst_break_off.moc"
