// SPDX-License-Identifier: GPL-3.0-or-later
//
// The monitor and real nodes that speak TLS and ask for tokens.
#include <QSignalSpy>
#include <QTemporaryDir>

#include "app/monitor/cluster/ApiCall.h"
#include "app/monitor/cluster/ClusterMonitor.h"
#include "app/monitor/cluster/Identity.h"
#include "app/monitor/cluster/Requests.h"
#include "app/monitor/lab/LabJudge.h"
#include "app/monitor/messages/MessageBrowser.h"
#include "app/monitor/publish/Publisher.h"
#include "tests/monitor/Aim.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"
#include "tests/support/process/ClientProgram.h"
#include "tests/support/process/ClusterTest.h"

namespace dsmsg::monitor {

class TestSecured : public test::ClusterTest
{
    Q_OBJECT

private:
    QString file(const char* name) const { return folder_.filePath(QLatin1String(name)); }
    bool startWithTls()
    {
        const test::ClientRun certificates =
            test::runClient({QStringLiteral("certs"), folder_.path(), QStringLiteral("localhost,127.0.0.1")});
        test::ClusterOptions options;
        options.arguments += {QStringLiteral("--tls-cert=") + file("localhost.pem"),
                              QStringLiteral("--tls-key=") + file("localhost-key.pem")};
        return certificates.ok() && startCluster(options) && cluster().awaitLeader() >= 0;
    }
    QUrl secureUrl(int node)
    {
        return QUrl(QStringLiteral("https://127.0.0.1:%1").arg(QUrl(cluster().url(node)).port()));
    }
    client::Access trusting() { return {.authorities = *client::readAuthorities(file("ca.pem"))}; }

private Q_SLOTS:
    void allNodesAreAskedByHttps()
    {
        QVERIFY(startWithTls());
        monitor_.connectWith(trusting(), {secureUrl(0)});
        QTRY_COMPARE(monitor_.nodes()->count(), 3);
        QTRY_COMPARE(monitor_.state(), ClusterMonitor::Live);
        for (const NodeState* node : monitor_.nodes()->nodes())
            QCOMPARE(node->url().scheme(), QStringLiteral("https"));
        QVERIFY2(monitor_.curl().contains(QStringLiteral("$DSMSG_CA")), qPrintable(monitor_.curl()));

        ApiCall send;
        send.setCluster(&monitor_);
        test::aim(send, QStringLiteral("POST"), QStringLiteral("/send"));
        send.setBody(QVariantMap{{QStringLiteral("recipient"), QStringLiteral("all")}});
        for (NodeState* node : monitor_.nodes()->nodes()) { // two of them redirect
            send.setNode(node);
            send.run();
            QTRY_VERIFY(!send.busy());
            QVERIFY2(send.ok(), qPrintable(send.error()));
        }
    }

    void anUnknownCertificateIsExplained()
    {
        QVERIFY(startWithTls());
        monitor_.connectTo({secureUrl(0)});
        QTRY_COMPARE(monitor_.state(), ClusterMonitor::Untrusted);
        QVERIFY2(monitor_.stateText().contains(QStringLiteral("ca.pem")), qPrintable(monitor_.stateText()));
        QVERIFY(!monitor_.connected());
    }

    void aTokenLetsInAndSaysWhatItAllows()
    {
        QVERIFY(startWithTls());
        monitor_.connectWith(trusting(), {secureUrl(0)});
        QTRY_COMPARE(monitor_.state(), ClusterMonitor::Live);
        QVERIFY(monitor_.open() && monitor_.exposed().isEmpty());
        client::Access access = trusting();
        access.token = newToken("admin", {QStringLiteral("administer")});
        QTRY_COMPARE(monitor_.state(), ClusterMonitor::Unauthorised); // it is closed now
        QVERIFY2(monitor_.stateText().contains(QStringLiteral("token")), qPrintable(monitor_.stateText()));

        const Identity& identity = *monitor_.identity();
        monitor_.connectWith(access, {secureUrl(0)});
        QTRY_COMPARE(identity.name(), QStringLiteral("admin"));
        QCOMPARE(identity.administerRefusal(), QString());
        QTRY_COMPARE(monitor_.state(), ClusterMonitor::Live);
        QVERIFY(!monitor_.open());
        QVERIFY2(!monitor_.curl().contains(QString::fromLatin1(access.token)) &&
                     monitor_.curl().contains(QStringLiteral("$DSMSG_TOKEN")),
                 qPrintable(monitor_.curl()));

        const QByteArray watcher =
            newToken("watcher", {QStringLiteral("observe"), QStringLiteral("read:orders")});
        const QByteArray shop = newToken("shop", {QStringLiteral("send:orders")});
        access.token = watcher;
        monitor_.connectWith(access, {secureUrl(1)});
        QTRY_COMPARE(identity.name(), QStringLiteral("watcher"));
        QCOMPARE(identity.rights(), QStringLiteral("observe, read:orders"));
        QCOMPARE(identity.readRefusal(), QString());
        QVERIFY(identity.sendRefusal().contains(QStringLiteral("\"send\"")));
        QVERIFY(identity.administerRefusal().contains(QStringLiteral("\"administer\"")));
        QTRY_COMPARE(monitor_.state(), ClusterMonitor::Live);

        access.token = shop;
        monitor_.connectWith(access, {secureUrl(1)});
        QTRY_COMPARE(monitor_.state(), ClusterMonitor::Unauthorised);
        QVERIFY2(monitor_.stateText().contains(QStringLiteral("observe")), qPrintable(monitor_.stateText()));
    }

    /// Each part of the monitor that sends or reads has connections of its own.
    void whatSendsAndReadsShowsTheToken()
    {
        QVERIFY(startWithTls());
        monitor_.connectWith(trusting(), {secureUrl(0)});
        QTRY_VERIFY(monitor_.leader());
        client::Access access = trusting();
        access.token = newToken("admin", {QStringLiteral("administer")});
        monitor_.connectWith(access, {secureUrl(0)});
        QTRY_COMPARE(monitor_.state(), ClusterMonitor::Live);
        QTRY_VERIFY(monitor_.leader());

        quint64 came = 0;
        MessageFilter toAll;
        toAll.recipient = QStringLiteral("all");
        const MessageTail tail(requests_, {monitor_.leader()->url(), toAll, 0, {}, true},
                               [&](const TailBatch& batch) { came += batch.counted; });
        PublishStore store(folder_.path());
        Publisher publisher(monitor_, store);
        QSignalSpy sent(&publisher, &Publisher::sent);
        publisher.quickForm()->setRecipient(toAll.recipient);
        QTRY_VERIFY(publisher.canSend() && publisher.quickForm()->ok());
        QVERIFY(publisher.send(publisher.quickForm()));
        QTRY_COMPARE(sent.count(), 1);
        const auto record = sent.front().front().value<SendRecord>();
        QVERIFY2(record.result.outcome == client::SendOutcome::Acknowledged,
                 qPrintable(record.result.reason));
        QTRY_COMPARE(came, quint64(1));

        MessageBrowser browser(requests_, monitor_);
        browser.apply({{QStringLiteral("recipient"), toAll.recipient}});
        browser.exportTo(QUrl::fromLocalFile(file("all.jsonl")));
        QTRY_VERIFY(!browser.exporter()->running());
        QCOMPARE(browser.exporter()->error(), QString());
        QCOMPARE(browser.exporter()->written(), 1.0);

        LabJudge judge;
        QSignalSpy ended(&judge, &LabJudge::loadEnded);
        QSignalSpy verified(&judge, &LabJudge::verified);
        judge.load({monitor_.urls(), access, 50, Milliseconds(200), {}});
        QTRY_COMPARE(ended.count(), 1);
        judge.verify(Milliseconds(test::patienceMs));
        QTRY_COMPARE(verified.count(), 1);
    }

private:
    /// Creates a token with the monitor's current rights; empty: that failed.
    QByteArray newToken(const char* name, const QStringList& allow)
    {
        ApiCall call;
        call.setCluster(&monitor_);
        test::aim(call, QStringLiteral("POST"), QStringLiteral("/tokens"));
        call.setBody(
            QVariantMap{{QStringLiteral("name"), QLatin1String(name)}, {QStringLiteral("allow"), allow}});
        call.run();
        if (!QTest::qWaitFor([&] { return !call.busy(); }, test::patienceMs) || !call.ok())
            qWarning("%s", qPrintable(call.error()));
        return call.answer().value(QStringLiteral("token")).toByteArray();
    }

    QTemporaryDir folder_;
    Requests requests_;
    ClusterMonitor monitor_{requests_};
};

} // namespace dsmsg::monitor

DSMSG_SUITE(dsmsg::monitor::TestSecured)
#include "tst_secured.moc"
