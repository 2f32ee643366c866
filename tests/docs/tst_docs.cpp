// SPDX-License-Identifier: GPL-3.0-or-later
//
// README.md and docs/API.md, CLI.md and TUTORIAL.md have sessions with a cluster: their commands are run one
// after another against real nodes, and answer as they say. Port 8000 in them is the current leader,
// 8001 and 8002 are followers.
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QUrl>

#include "tests/docs/Examples.h"
#include "tests/support/Paths.h"
#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

namespace {

QString read(const QString& name)
{
    QFile file(sourcePath("docs/") + name);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

/// A document's host and port, and the real ones.
struct Place
{
    QString written;
    QString real;
};

QString replaced(QString text, const QList<Place>& places, QString Place::*from, QString Place::*to)
{
    for (const Place& place : places)
        text.replace(place.*from, place.*to);
    return text;
}

} // namespace

class TestDocs : public ClusterTest
{
    Q_OBJECT

private:
    QList<Place> places(int leader)
    {
        QList<Place> found{{QStringLiteral("127.0.0.1:8000"), QUrl(cluster().url(leader)).authority()}};
        for (const int follower : cluster().othersThan(leader))
            found << Place{QStringLiteral("127.0.0.1:800%1").arg(found.size()),
                           QUrl(cluster().url(follower)).authority()};
        for (qsizetype n = 0; n < 3; ++n) // alone in the status
            found << Place{QStringLiteral("\"port\":800%1").arg(n),
                           QStringLiteral("\"port\":") + found[n].real.section(QLatin1Char(':'), 1)};
        return found;
    }

private Q_SLOTS:
    void everyExampleAnswersAsItSays_data()
    {
        QTest::addColumn<int>("least");
        QTest::newRow("../README.md") << 3;
        QTest::newRow("API.md") << 15;
        QTest::newRow("CLI.md") << 4;
        QTest::newRow("CONCEPTS.md") << 3;
        QTest::newRow("ENDPOINTS.md") << 3;
        QTest::newRow("MQTT.md") << 6;
        QTest::newRow("OPERATIONS.md") << 3;
        QTest::newRow("QUEUES.md") << 15;
        QTest::newRow("TUTORIAL.md") << 12;
        QTest::newRow("WEBHOOKS.md") << 6;
    }
    void everyExampleAnswersAsItSays()
    {
        QFETCH(const int, least);
        const QString document = QString::fromUtf8(QTest::currentDataTag());
        const auto examples = readExamples(read(document));
        QVERIFY(examples.size() >= std::size_t(least));
        QVERIFY(startCluster(breakable(forwarding())));
        const QTemporaryDir folder; // for the files that examples write
        qputenv("DSMSG_NODES", cluster().urls().join(QLatin1Char(',')).toUtf8());
        if (document == QLatin1String("TUTORIAL.md")) // as ./run.sh does
            QVERIFY(shellOutput(QStringLiteral("dsmsg send --to all --from run.sh 'Hello, cluster!'"))
                        .startsWith(u"seq 1,"));
        for (const Example& example : examples) {
            const int leader = cluster().awaitLeader();
            QVERIFY(leader >= 0);
            const QList<Place> there = places(leader);
            const QString command = QStringLiteral("cd '%1'\n").arg(folder.path()) +
                                    replaced(example.command, there, &Place::written, &Place::real);
            QString output;
            // Followers and clocks are a moment behind; a wrong example stays wrong.
            const bool good = await([&] {
                output = replaced(shellOutput(command), there, &Place::real, &Place::written);
                return isAsPromised(example.output, output);
            });
            QVERIFY2(good, qPrintable(QStringLiteral("%1:%2: %3\nanswered\n%4")
                                          .arg(document)
                                          .arg(example.line)
                                          .arg(example.command, output)));
        }
    }

    /// Each node describes itself as valid OpenAPI, with no path that the manual lacks.
    void theInterfaceIsDescribed()
    {
        QVERIFY(startCluster(forwarding()));
        QVERIFY(cluster().awaitLeader() >= 0);
        const QString text = shellOutput(QStringLiteral("curl -s %1/openapi.json").arg(cluster().url(0)));
        const QJsonObject description = QJsonDocument::fromJson(text.toUtf8()).object();
        const QString manual = read(QStringLiteral("reference/routes.md"));
        const QStringList paths = description[QLatin1String("paths")].toObject().keys();
        QVERIFY(paths.size() > 30);
        for (const QString& path : paths)
            QVERIFY2(manual.contains(path), qPrintable(path));

        if (QStandardPaths::findExecutable(QStringLiteral("validate-api")).isEmpty())
            QSKIP("no validate-api: npm install -g @seriousme/openapi-schema-validator");
        const QTemporaryDir folder;
        const QString verdict =
            shellOutput(QStringLiteral("cd %1 && curl -s %2/openapi.json >api.json && validate-api api.json")
                            .arg(folder.path(), cluster().url(0)));
        QVERIFY2(verdict.contains(QLatin1String("\"valid\": true")), qPrintable(verdict));
    }

    void promisesAreCompared()
    {
        const QString dots = QString(QChar(0x2026));
        QVERIFY(isAsPromised({QStringLiteral("a") + dots + QStringLiteral("c")}, QStringLiteral("abbc\n")));
        QVERIFY(!isAsPromised({QStringLiteral("a") + dots + QStringLiteral("c")}, QStringLiteral("abb")));
        QVERIFY(isAsPromised({QStringLiteral("a"), dots, QStringLiteral("c")},
                             QStringLiteral("a\r\nb\r\n\r\nc")));
        QVERIFY(!isAsPromised({QStringLiteral("a")}, QStringLiteral("a\nb")));
        QVERIFY(!isAsPromised({}, QStringLiteral("a")));
    }
};

DSMSG_SUITE(TestDocs)
#include "tst_docs.moc"
