// SPDX-License-Identifier: GPL-3.0-or-later
//
// What all commands of `dsmsg` have in common: hints for slips, one table of exit codes, help pages, and
// completions that the shells accept and that complete.
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QUrlQuery>

#include "RunCli.h"
#include "tests/support/Files.h"
#include "tests/support/Paths.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg::test;

namespace {

/// What completing this command line in bash offers; its last word is the one under the cursor.
QStringList completedInBash(const QString& script, const QStringList& typed)
{
    const QString source =
        QStringLiteral("source \"$0\"; COMP_WORDS=(\"$@\"); COMP_CWORD=$(($# - 1)); _dsmsg; "
                       "printf '%s\\n' \"${COMPREPLY[@]}\"");
    QProcess bash;
    bash.start(QStringLiteral("bash"), QStringList{QStringLiteral("-c"), source, script} + typed);
    bash.waitForFinished(patienceMs);
    return QString::fromUtf8(bash.readAllStandardOutput()).split(QLatin1Char('\n'), Qt::SkipEmptyParts);
}

QStringList commandsInHelp()
{
    QStringList names;
    const QStringList lines = run({QStringLiteral("--help")}).out.split(QLatin1Char('\n'));
    for (const QString& line : lines.filter(QRegularExpression(QStringLiteral("^  [a-z]+  "))))
        names.append(line.trimmed().section(QLatin1Char(' '), 0, 0));
    return names;
}

} // namespace

class TestCliManners : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aSlipGetsAHint_data()
    {
        QTest::addColumn<QString>("hint");
        QTest::newRow("sned") << "'send'";
        QTest::newRow("stat") << "'status'";
        QTest::newRow("status --rol leader") << "'--role'";
        QTest::newRow("status --role leadr") << "'leader'";
        QTest::newRow("messages --order delviery") << "'delivery'";
        QTest::newRow("cluster memebrs") << "'members'";
        QTest::newRow("time snyc") << "'sync'";
        QTest::newRow("help exit-code") << "'exit-codes'";
    }

    void aSlipGetsAHint()
    {
        QFETCH(QString, hint);
        const Ran ran = run(words(QTest::currentDataTag()));
        QCOMPARE(ran.code, 2);
        QVERIFY2(ran.err.contains(QLatin1String("did you mean ") + hint), qPrintable(ran.err));
        QCOMPARE(ran.err.count(QLatin1Char('\n')), 1);
    }

    void whatIsNearNothingGetsNoHint()
    {
        for (const char* line : {"frobnicate", "status --xyzzy", "cluster zz"})
            QVERIFY2(!run(words(line)).err.contains(QLatin1String("did you mean")), line);
    }

    void optionsMayStandBeforeTheCommand()
    {
        FakeNode node(always(answer(200, json("{'messages':[]}"))));
        const QString url = node.url().toString();
        QCOMPARE(run({QStringLiteral("--node"), url, QStringLiteral("--limit=3"), QStringLiteral("messages")})
                     .code,
                 0);
        QVERIFY2(node.requests.last().target.contains("limit=3"), node.requests.last().target);
        QVERIFY(run(words("--nod 8000 messages")).err.contains(QLatin1String("did you mean '--node'")));
    }

    void durationsAreSaidInOneWay_data()
    {
        QTest::addColumn<double>("seconds");
        QTest::newRow("90") << 90.0;
        QTest::newRow("1.5") << 1.5;
        QTest::newRow("1e3") << 1000.0;
        QTest::newRow("500ms") << 0.5;
        QTest::newRow("90s") << 90.0;
        QTest::newRow("10m") << 600.0;
        QTest::newRow("7d") << 604800.0;
        QTest::newRow("1h30m") << 5400.0;
        QTest::newRow("2 hours") << 7200.0;
    }

    void durationsAreSaidInOneWay()
    {
        QFETCH(double, seconds);
        const QString said = QString::fromLatin1(QTest::currentDataTag());
        FakeNode node(always(acknowledge(1)));
        const QString url = node.url().toString();
        QCOMPARE(run(words("retention --json --yes --max-age") + QStringList{said}, {}, url).code, 0);
        QCOMPARE(QJsonDocument::fromJson(node.requests.last().body)
                     .object()
                     .value(QLatin1String("max_age"))
                     .toDouble(),
                 seconds);
        QCOMPARE(run(words("send --to all x --ttl") + QStringList{said}, {}, url).code, 0);
        // The client may compare its clock with the node's at any moment.
        const auto sent = std::find_if(node.requests.crbegin(), node.requests.crend(),
                                       [](const FakeRequest& request) { return !request.body.isEmpty(); });
        QVERIFY(sent != node.requests.crend());
        QCOMPARE(QJsonDocument::fromJson(sent->body).object().value(QLatin1String("ttl")).toDouble(),
                 seconds);
    }

    void timesAreSaidInOneWay_data()
    {
        QTest::addColumn<double>("since");
        const QDateTime now = QDateTime::currentDateTime();
        const auto seconds = [](const QDateTime& time) { return double(time.toMSecsSinceEpoch()) / 1000; };
        QTest::newRow("1797566808.5") << 1797566808.5;
        QTest::newRow("2026-11-23T10:00:00Z") << 1795428000.0;
        QTest::newRow("2026-11-23") << seconds(QDate(2026, 11, 23).startOfDay());
        QTest::newRow("2026-11-23 10:00") << seconds(QDateTime(QDate(2026, 11, 23), QTime(10, 0)));
        QTest::newRow("today") << seconds(now.date().startOfDay());
        QTest::newRow("yesterday") << seconds(now.date().addDays(-1).startOfDay());
        QTest::newRow("tomorrow 9:30") << seconds(QDateTime(now.date().addDays(1), QTime(9, 30)));
        QTest::newRow("today 09:00") << seconds(QDateTime(now.date(), QTime(9, 0)));
        QTest::newRow("in 2h") << seconds(now) + 7200;
        for (const char* ago : {"2h ago", "-2h", "2h", "120 minutes ago"})
            QTest::newRow(ago) << seconds(now) - 7200;
    }

    void timesAreSaidInOneWay()
    {
        QFETCH(double, since);
        FakeNode node(always(answer(200, json("{'messages':[]}"))));
        const QStringList said{QStringLiteral("--since"), QString::fromLatin1(QTest::currentDataTag())};
        for (const char* command : {"messages", "tail"}) {
            QCOMPARE(run(QStringList{QLatin1String(command)} + said, {}, node.url().toString()).code, 0);
            const QUrlQuery asked(QUrl(QString::fromLatin1(node.requests.last().target)));
            // "2h ago" is relative to the time of the command.
            const double behind = asked.queryItemValue(QStringLiteral("from_ts")).toDouble() - since;
            QVERIFY2(behind >= 0 && behind < patienceMs, node.requests.last().target);
        }
    }

    void everyCommandExplainsItselfWithExamples()
    {
        const QStringList names = commandsInHelp();
        QVERIFY(names.size() > 10);
        for (const QString& name : names) {
            const Ran help = run({QStringLiteral("help"), name});
            QCOMPARE(help.code, 0);
            QCOMPARE(help.out, run({name, QStringLiteral("--help")}).out);
            const QString examples = help.out.section(QStringLiteral("\nExamples:\n"), 1);
            QVERIFY2(examples.trimmed().count(QLatin1Char('\n')) >= 1, qPrintable(name));
        }
    }

    // The table, its JSON and the documentation say the same.
    void exitCodesAreOneTable()
    {
        const QJsonArray codes =
            QJsonDocument::fromJson(run(words("help exit-codes --json")).out.toUtf8()).array();
        QVERIFY(codes.size() >= 6);
        const QString table = run(words("help exit-codes")).out;
        const QString documented = readText(sourcePath("docs/reference/commands.md"));
        for (const QJsonValue& value : codes) {
            const QString meaning = value.toObject().value(QLatin1String("meaning")).toString();
            const int code = value.toObject().value(QLatin1String("code")).toInt();
            QVERIFY(table.contains(meaning));
            const QString row = QStringLiteral("| %1 | `%2` | %3 |")
                                    .arg(code)
                                    .arg(value.toObject().value(QLatin1String("name")).toString(), meaning);
            QVERIFY2(documented.contains(row), qPrintable(row));
        }
    }

    void everyCommandIsDocumented()
    {
        const QString documented = readText(sourcePath("docs/reference/commands.md"));
        for (const QString& name : commandsInHelp())
            QVERIFY2(documented.contains(QStringLiteral("`dsmsg %1").arg(name)), qPrintable(name));
    }

    void shellsAcceptTheirCompletions_data()
    {
        QTest::addColumn<QString>("shell");
        for (const char* shell : {"bash", "zsh", "fish"})
            QTest::newRow(shell) << QString::fromLatin1(shell);
    }

    void shellsAcceptTheirCompletions()
    {
        QFETCH(QString, shell);
        const Ran ran = run({QStringLiteral("completion"), shell});
        QCOMPARE(ran.code, 0);
        for (const QString& name : commandsInHelp())
            QVERIFY2(ran.out.contains(name), qPrintable(name));
        if (QStandardPaths::findExecutable(shell).isEmpty())
            QSKIP(qPrintable(shell + QStringLiteral(" is not installed")));
        QTemporaryDir folder;
        const QString script = folder.filePath(QStringLiteral("script"));
        QVERIFY(writeFile(script, ran.out.toUtf8()));
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(shell, {QStringLiteral("-n"), script});
        QVERIFY(process.waitForFinished(patienceMs));
        const QByteArray said = process.readAll();
        QVERIFY2(process.exitCode() == 0 && said.isEmpty(), said);
    }

    void bashCompletes()
    {
        QTemporaryDir folder;
        const QString script = folder.filePath(QStringLiteral("dsmsg.bash"));
        QVERIFY(writeFile(script, run(words("completion bash")).out.toUtf8()));
        const auto offers = [&](const char* line) { return completedInBash(script, words(line)); };

        QCOMPARE(offers("dsmsg sta"), QStringList{QStringLiteral("status")});
        QCOMPARE(offers("dsmsg status --role "), words("leader follower candidate"));
        QCOMPARE(offers("dsmsg status --role f"), QStringList{QStringLiteral("follower")});
        QCOMPARE(offers("dsmsg send --ti"), QStringList{QStringLiteral("--timeout")});
        QVERIFY(offers("dsmsg cluster ").contains(QLatin1String("transfer")));
        QVERIFY(offers("dsmsg cluster transfer ").isEmpty());
        QCOMPARE(offers("dsmsg queues p"), words("pause purge"));
        QCOMPARE(offers("dsmsg mqtt user "), words("list show create set remove"));
        QCOMPARE(offers("dsmsg tail --to"), words("--to --token-file"));
        QVERIFY(offers("dsmsg ").contains(QLatin1String("help")));
        QVERIFY(offers("dsmsg help exit").contains(QLatin1String("exit-codes")));
        QVERIFY(offers("dsmsg send --to ").isEmpty());
        QVERIFY(offers(qPrintable(QStringLiteral("dsmsg verify %1/ds").arg(folder.path()))).contains(script));
    }
};

DSMSG_SUITE(TestCliManners)
#include "tst_cli_manners.moc"
