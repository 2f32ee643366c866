// SPDX-License-Identifier: GPL-3.0-or-later
//
// packaging/proxy shows how a proxy stands in front of a cluster. Each configuration is taken from there
// and run as it is, but for addresses, ports and the certificate, before three nodes.
#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

#include "tests/docs/Examples.h"
#include "tests/support/Paths.h"
#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClusterTest.h"
#include "tests/support/process/FreePort.h"

using namespace dsmsg;
using namespace dsmsg::test;

namespace {

QString configurationOf(const QString& proxy)
{
    QFile file(sourcePath("packaging/proxy/%1.conf").arg(proxy));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

bool write(const QString& path, const QString& text)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(text.toUtf8()) > 0;
}

/// Of one program, ended with this object.
class Proxy
{
public:
    Proxy(const QString& program, const QStringList& arguments, const QString& folder)
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("HOME"), folder);
        process_.setProcessEnvironment(environment);
        process_.setProcessChannelMode(QProcess::MergedChannels);
        process_.start(program, arguments);
        process_.waitForStarted();
    }
    ~Proxy()
    {
        process_.terminate();
        process_.waitForFinished(patienceMs);
    }
    Proxy(const Proxy&) = delete;
    Proxy& operator=(const Proxy&) = delete;
    QString output() { return QString::fromUtf8(process_.readAll()); }

private:
    QProcess process_;
};

} // namespace

class TestProxies : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void everyConfigurationWorks_data()
    {
        QTest::addColumn<QString>("arguments"); // % is the configuration
        QTest::newRow("nginx") << QStringLiteral("-c %");
        QTest::newRow("haproxy") << QStringLiteral("-db -f %");
        QTest::newRow("caddy") << QStringLiteral("run --adapter caddyfile --config %");
    }
    void everyConfigurationWorks();
};

void TestProxies::everyConfigurationWorks()
{
    QFETCH(QString, arguments);
    const QString name = QString::fromUtf8(QTest::currentDataTag());
    QString program = QStandardPaths::findExecutable(name);
    if (program.isEmpty())
        program = QStandardPaths::findExecutable(name, {QStringLiteral("/usr/sbin")});
    if (program.isEmpty())
        QSKIP(qPrintable(QStringLiteral("no %1: apt-get install %1").arg(name)));
    ClusterOptions forAnybody = forwarding();
    forAnybody.arguments << QStringLiteral("--allow-anonymous");
    QVERIFY(startCluster(forAnybody));

    const QTemporaryDir folder;
    const QString certificate = folder.filePath(QStringLiteral("proxy.pem"));
    shellOutput(
        QStringLiteral("cd %1 && openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out proxy.pem "
                       "-subj /CN=localhost -addext subjectAltName=DNS:localhost && cat key >> proxy.pem")
            .arg(folder.path()));
    const quint16 plain = freePort();
    const quint16 secure = freePort();
    QString text = configurationOf(name);
    QVERIFY(!text.isEmpty());
    for (int node = 0; node < 3; ++node)
        text.replace(QStringLiteral("10.0.0.%1:8000").arg(node + 1), QUrl(cluster().url(node)).authority());
    // Whole numbers only: a node may have the port 18080.
    text.replace(QRegularExpression(QStringLiteral("\\b8080\\b")), QString::number(plain));
    text.replace(QRegularExpression(QStringLiteral("\\b8443\\b")), QString::number(secure));
    text.replace(QLatin1String("/etc/dsmsg/proxy.pem"), certificate);
    if (name == QLatin1String("nginx")) { // the file is one of many that its own configuration includes
        QString whole =
            QStringLiteral("daemon off; pid %1/pid; error_log stderr; events {} http { access_log off; ");
        for (const char* kind : {"client_body", "proxy", "fastcgi", "uwsgi", "scgi"})
            whole += QLatin1String(kind) + QStringLiteral("_temp_path %1/") + QLatin1String(kind) +
                     QStringLiteral("; ");
        text = whole.replace(QLatin1String("%1"), folder.path()) + text + QLatin1Char('}');
    }
    const QString configuration = folder.filePath(QStringLiteral("configuration"));
    QVERIFY(write(configuration, text));
    Proxy proxy(program, arguments.replace(QLatin1Char('%'), configuration).split(QLatin1Char(' ')),
                folder.path());

    int sent = 0;
    QString answer;
    const auto send = [&](const QString& base) {
        const QString id = QStringLiteral("m%1").arg(++sent);
        answer = shellOutput(
            QStringLiteral(R"(curl -sk -m 10 -d '{"recipient":"all","msg_id":"%1"}' %2/send)").arg(id, base));
        return answer.contains(QLatin1String("\"committed\":true"));
    };
    for (const QString& base : {QStringLiteral("http://127.0.0.1:%1").arg(plain),
                                QStringLiteral("https://localhost:%1").arg(secure)}) {
        const auto ask = [&](const char* options, const char* path) {
            return shellOutput(
                QStringLiteral("curl -sk %1 '%2%3'").arg(QLatin1String(options), base, QLatin1String(path)));
        };
        const bool serves = await([&] { return send(base); });
        QVERIFY2(serves, qPrintable(proxy.output()));
        for (int i = 0; i < 5; ++i) // whichever node the proxy chooses
            QVERIFY2(send(base), qPrintable(answer));
        const QString last = QStringLiteral("\"msg_id\":\"m%1\"").arg(sent);
        QVERIFY(await([&] { return ask("-m 10", "/messages").contains(last); }));
        QVERIFY(ask("-m 10", "/messages?after=1000&wait=1").contains(QLatin1String("\"messages\":[]")));
        // What is buffered on the way does not arrive before curl gives up.
        QVERIFY(ask("-N -m 3", "/events?after=0").contains(last));
        const QString hello =
            ask("-N -m 3 --http1.1 -H 'Connection: Upgrade' -H 'Upgrade: websocket' "
                "-H 'Sec-WebSocket-Version: 13' -H 'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=='",
                "/ws");
        QVERIFY2(hello.contains(QLatin1String("\"type\":\"hello\"")), qPrintable(hello));
        const int leader = cluster().awaitLeader();
        cluster().kill(leader);
        QVERIFY(await([&] { return send(base); }));
        QVERIFY(cluster().restart(leader));
        QVERIFY(cluster().awaitLeader() >= 0);
    }
    for (const int node : cluster().members())
        cluster().kill(node);
    const QString asEventSource =
        QStringLiteral("curl -si -m 10 -H 'Accept: text/event-stream' http://127.0.0.1:%1/events").arg(plain);
    QString waits;
    QVERIFY2(await([&] {
                 waits = shellOutput(asEventSource);
                 return waits.startsWith(QLatin1String("HTTP/1.1 200")) &&
                        waits.contains(QLatin1String("text/event-stream")) &&
                        waits.endsWith(QLatin1String("retry: 3000\n\n"));
             }),
             qPrintable(waits));
}

DSMSG_SUITE(TestProxies)
#include "tst_proxies.moc"
