// SPDX-License-Identifier: GPL-3.0-or-later
//
// HTTP clients of other languages, none of which follows the redirect of a POST by itself: they write through
// any node, directly and through ports that are mapped, while leaders are killed.
#include <QFileInfo>
#include <QProcess>
#include <QStandardPaths>
#include <QTcpServer>
#include <QTcpSocket>
#include <QThread>

#include "tests/support/Paths.h"
#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/SecuredTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

namespace {

/// Another port for a node, as containers and tunnels give it one. In a thread of its own.
class MappedPort
{
public:
    explicit MappedPort(const QString& url)
        : context_(new QObject)
    {
        context_->moveToThread(&thread_);
        QObject::connect(&thread_, &QThread::finished, context_, &QObject::deleteLater);
        thread_.start();
        const auto open = [this, node = QUrl(url)] {
            auto* server = new QTcpServer(context_);
            QObject::connect(server, &QTcpServer::newConnection, server, [server, node] {
                while (QTcpSocket* client = server->nextPendingConnection())
                    join(client, node);
            });
            server->listen(QHostAddress::LocalHost);
            port_ = server->serverPort();
        };
        QMetaObject::invokeMethod(context_, open, Qt::BlockingQueuedConnection);
    }
    ~MappedPort()
    {
        thread_.quit();
        thread_.wait();
    }
    MappedPort(const MappedPort&) = delete;
    MappedPort& operator=(const MappedPort&) = delete;
    QString url() const { return QStringLiteral("http://127.0.0.1:%1").arg(port_); }

private:
    static void join(QTcpSocket* client, const QUrl& node)
    {
        auto* other = new QTcpSocket(client);
        const auto pass = [](QTcpSocket* from, QTcpSocket* to) {
            QObject::connect(from, &QTcpSocket::readyRead, to, [from, to] { to->write(from->readAll()); });
            QObject::connect(from, &QTcpSocket::disconnected, to, &QTcpSocket::disconnectFromHost);
        };
        pass(client, other);
        pass(other, client);
        QObject::connect(other, &QTcpSocket::errorOccurred, client, [client](QTcpSocket::SocketError error) {
            // If the node has closed the connection, its answer may still have to reach the client.
            if (error != QTcpSocket::RemoteHostClosedError)
                client->abort();
        });
        QObject::connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
        other->connectToHost(node.host(), static_cast<quint16>(node.port()));
    }

    QThread thread_;
    QObject* const context_; ///< of the thread, and gone with it
    quint16 port_ = 0;
};

/// The programs of tests/cluster/senders that this machine can run.
QList<QStringList> senders()
{
    const auto script = [](const char* name) {
        return sourcePath("tests/cluster/senders/") + QLatin1String(name);
    };
    QList<QStringList> found{{QStringLiteral("bash"), script("curl.sh")}};
    const auto add = [&](const char* program, const char* name, const char* probe) {
        const QString path = QStandardPaths::findExecutable(QLatin1String(program));
        if (!path.isEmpty() &&
            (*probe == 0 || QProcess::execute(path, {QStringLiteral("-c"), QLatin1String(probe)}) == 0))
            found << QStringList{path, script(name)};
        else
            qInfo("Left out: %s (%s or a library that it needs is not installed).", name, program);
    };
    add("python3", "urllib_sender.py", "");
    add("python3", "httpx_sender.py", "import httpx");
    add("node", "fetch.mjs", "");
    add("java", "Sender.java", "");
    return found;
}

} // namespace

class TestSenders : public SecuredTest
{
    Q_OBJECT

private Q_SLOTS:
    void nobodyNeedsToKnowTheLeader_data()
    {
        QTest::addColumn<bool>("mapped");
        QTest::addColumn<bool>("secured");
        QTest::newRow("directly") << false << false;
        QTest::newRow("through mapped ports") << true << false;
        QTest::newRow("by TLS, with a token") << false << true;
    }
    void nobodyNeedsToKnowTheLeader();
};

void TestSenders::nobodyNeedsToKnowTheLeader()
{
    constexpr int messages = 60;
    QFETCH(const bool, mapped);
    QFETCH(const bool, secured);
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    if (secured) {
        QVERIFY(startSecured()); // a client with a token is never redirected
        for (const char* name : {"DSMSG_CA", "NODE_EXTRA_CA_CERTS"})
            environment.insert(QLatin1String(name), authority());
        environment.insert(QStringLiteral("DSMSG_TOKEN"), QString::fromLatin1(token));
    } else {
        QVERIFY(startCluster(forwarding()));
    }
    QVERIFY(cluster().awaitLeader() >= 0);
    std::vector<std::unique_ptr<MappedPort>> ports;
    QStringList addresses;
    for (const QString& url : cluster().urls()) {
        if (mapped)
            ports.push_back(std::make_unique<MappedPort>(url));
        addresses << (mapped ? ports.back()->url() : secured ? secureUrl(url) : url);
    }
    std::vector<std::unique_ptr<QProcess>> running;
    QStringList promised;
    for (const QStringList& sender : senders()) {
        const QString prefix = QFileInfo(sender[1]).baseName();
        for (int i = 0; i < messages; ++i)
            promised << QStringLiteral("%1-%2").arg(prefix).arg(i);
        auto& process = running.emplace_back(std::make_unique<QProcess>());
        process->setProcessEnvironment(environment);
        process->setProcessChannelMode(QProcess::ForwardedErrorChannel);
        process->start(sender[0], QStringList{sender[1], prefix, QString::number(messages)} + addresses);
        QVERIFY(process->waitForStarted());
    }
    const auto busy = [&] {
        return std::ranges::any_of(running, [](const auto& process) {
            return process->state() != QProcess::NotRunning && !process->waitForFinished(1);
        });
    };
    for (int kills = 0; kills < 3 && busy(); ++kills) {
        const int leader = cluster().awaitLeader();
        QVERIFY(leader >= 0);
        cluster().kill(leader);
        QVERIFY(cluster().awaitLeader() >= 0);
        QVERIFY(cluster().restart(leader));
    }
    QVERIFY(await([&] { return !busy(); }));
    for (const auto& process : running)
        QVERIFY2(process->exitStatus() == QProcess::NormalExit && process->exitCode() == 0,
                 qPrintable(QStringLiteral("%1 ended with %2")
                                .arg(process->arguments().first())
                                .arg(process->exitCode())));
    // Each message is stored once, under whichever seq.
    std::map<QString, quint64> seqs;
    const auto pages = cluster().client(cluster().awaitLeader()).readAll();
    QVERIFY(pages.has_value());
    for (const ReadPage& page : *pages) {
        for (const ReadMessage& message : page.messages)
            QVERIFY2(seqs.emplace(message.id, message.seq).second, qPrintable(message.id));
    }
    QCOMPARE(static_cast<qsizetype>(seqs.size()), promised.size());
    for (const QString& id : std::as_const(promised))
        QVERIFY2(seqs.contains(id), qPrintable(id));
}

DSMSG_SUITE(TestSenders)
#include "tst_senders.moc"
