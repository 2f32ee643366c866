// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which cluster `dsmsg` asks, with which token, and how tokens are issued. No token is ever leaked to the
// wrong place.
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

#include "RunCli.h"
#include "tests/support/PlainEnvironment.h"
#include "tests/support/Suite.h"

using namespace dsmsg::test;

namespace {

/// A distinct token for each place that a token may come from.
QByteArray tokenOf(char place)
{
    return "dsmsg_" + QByteArray(43, place);
}

} // namespace

class TestCliAccess : public QObject
{
    Q_OBJECT

private:
    QString path(const char* name) const { return folder_.filePath(QLatin1String(name)); }
    bool write(const char* name, const QByteArray& content) const
    {
        QFile file(path(name));
        return file.open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::WriteOwner) &&
               file.write(content) == content.size();
    }
    QProcessEnvironment environment(const QList<std::pair<const char*, QString>>& more = {}) const
    {
        QProcessEnvironment environment = plainEnvironment();
        environment.insert(QStringLiteral("XDG_CONFIG_HOME"), folder_.path());
        for (const auto& [name, value] : more)
            environment.insert(QLatin1String(name), value);
        return environment;
    }
    QByteArray profile(const char* name, const FakeNode& node, char token) const
    {
        const QByteArray file = QByteArray(name) + ".token";
        write(("dsmsg/" + file).constData(), tokenOf(token) + '\n');
        return '[' + QByteArray(name) + "]\nnodes = \"" + node.url().toEncoded() + "\"\ntoken_file = \"" +
               file + "\"\n";
    }

    QTemporaryDir folder_;

private Q_SLOTS:
    void initTestCase() { QVERIFY(QDir(folder_.path()).mkpath(QStringLiteral("dsmsg"))); }
    void init() { QFile::remove(path("dsmsg/profiles.toml")); }

    void whatIsTypedWins()
    {
        const FakeNode::Script empty = always(answer(200, json("{'messages':[]}")));
        FakeNode home(empty), work(empty), typed(empty);
        QVERIFY(write("dsmsg/profiles.toml",
                      "default = \"home\"\n" + profile("home", home, 'h') + profile("work", work, 'w')));
        QVERIFY(write("typed.token", tokenOf('t')));
        // Runs a command, and returns which node it asked, and with which token.
        const auto asks = [&](const QByteArray& line, const QProcessEnvironment& environment) {
            const Ran ran = runIn(environment, words(line) + QStringList{QStringLiteral("messages")});
            QString found = ran.err;
            for (const auto& [name, node] : {std::pair("home", &home), {"work", &work}, {"typed", &typed}}) {
                for (const FakeRequest& request : std::exchange(node->requests, {}))
                    found +=
                        QLatin1String(name) + QLatin1Char(' ') + QLatin1Char(request.authorization.back());
            }
            return found;
        };
        const auto none = environment();
        const auto full = environment(
            {{"DSMSG_NODES", typed.url().toString()}, {"DSMSG_TOKEN", QString::fromLatin1(tokenOf('e'))}});
        const auto named = environment({{"DSMSG_PROFILE", QStringLiteral("work")}});
        QCOMPARE(asks("--json", none), QStringLiteral("home h"));
        QCOMPARE(asks("--json", named), QStringLiteral("work w"));
        QCOMPARE(asks("--json", full), QStringLiteral("typed e"));
        QCOMPARE(asks("--profile work", full), QStringLiteral("work w"));
        QCOMPARE(asks("--profile work --node " + typed.url().toEncoded(), full), QStringLiteral("typed w"));
        QCOMPARE(asks("--token-file " + path("typed.token").toLatin1(), full), QStringLiteral("typed t"));
    }

    // The token of a profile is sent only to that profile's nodes.
    void aTokenIsNotToldToStrangers()
    {
        const FakeNode::Script empty = always(answer(200, json("{'messages':[]}")));
        FakeNode home(empty), stranger(empty);
        QVERIFY(write("dsmsg/profiles.toml", profile("default", home, 'h')));
        const auto asked = [&](const FakeNode& node) {
            const QStringList line{QStringLiteral("messages"), QStringLiteral("--node"),
                                   node.url().toString()};
            return runIn(environment(), line).code == 0 ? node.requests.last().authorization : "failed";
        };
        QCOMPARE(asked(home), "Bearer " + tokenOf('h'));
        QCOMPARE(asked(stranger), QByteArray());
    }

    void profilesAreReadAsPeopleSaveThem()
    {
        FakeNode node(always(answer(200, json("{'messages':[]}"))));
        const QByteArray clean = profile("default", node, 'h');
        for (const QByteArray& saved :
             {QByteArray("\xef\xbb\xbf" + clean), QByteArray(clean).replace("\n", "\r\n"),
              QByteArray(clean).replace("\n", "  \n\n"),
              QByteArray(clean).replace("token_file", "token-file"),
              QByteArray(clean).replace("nodes = \"", "nodes = [\" ").replace("\"\ntoken", " \"]\ntoken")}) {
            QVERIFY(write("dsmsg/profiles.toml", saved));
            const Ran ran = runIn(environment(), words("messages"));
            QVERIFY2(ran.code == 0 && ran.err.isEmpty(), qPrintable(ran.err));
            QCOMPARE(node.requests.takeLast().authorization, "Bearer " + tokenOf('h'));
        }
    }

    void mistakesInProfilesAreNamed_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<QString>("mentions");
        const auto row = [](const char* name, const char* file, const char* mentions) {
            QTest::newRow(name) << QByteArray(file) << QString::fromLatin1(mentions);
        };
        row("no quotes", "[default]\nnodes = n1:8000\n", "line 2: ");
        row("another word", "[default]\nnode = \"n1:8000\"\n",
            "line 2: a profile has nodes, ca and token_file");
        row("a number", "[default]\nnodes = 8000\n", "line 2: nodes must be a string in quotes");
        row("no profile", "nodes = \"n1:8000\"\n", "line 1: nodes belongs below the name of a profile");
        row("one that is not there", "default = \"prod\"\n[test]\nnodes = \"n1\"\n",
            "no profile 'prod', only: test");
        row("not an address", "[default]\nnodes = \"n1/x\"\n", "'n1/x' is not the address of a node");
        row("no such file", "[default]\nca = \"gone.pem\"\n", "dsmsg/gone.pem");
        row("the token itself",
            "[default]\ntoken_file = \"dsmsg_0123456789012345678901234567890123456789012\"\n",
            "write the token into a file");
    }

    void mistakesInProfilesAreNamed()
    {
        QFETCH(QByteArray, file);
        QFETCH(QString, mentions);
        QVERIFY(write("dsmsg/profiles.toml", file));
        const Ran ran = runIn(environment(), words("messages"));
        QCOMPARE(ran.code, 2);
        QVERIFY2(ran.err.contains(mentions) && !ran.err.contains(QLatin1String("dsmsg_0")),
                 qPrintable(ran.err));
    }

    void aTokenOnTheCommandLineIsRefused()
    {
        const QString token = QString::fromLatin1(tokenOf('x'));
        for (const QStringList& line :
             {QStringList{QStringLiteral("status"), QStringLiteral("--token"), token},
              QStringList{QStringLiteral("status"), QStringLiteral("--token-file"), token},
              QStringList{QStringLiteral("status"), token}}) {
            const Ran ran = runIn(environment(), line);
            QCOMPARE(ran.code, 2);
            QVERIFY2(!ran.err.contains(token), qPrintable(ran.err));
        }
        QVERIFY(runIn(environment(), words("status --token x")).err.contains(QLatin1String("--token-file")));
    }

    void aFileThatOthersReadIsNamed()
    {
        FakeNode node(always(answer(200, json("{'messages':[]}"))));
        QVERIFY(write("open.token", tokenOf('o')));
        const QStringList line{QStringLiteral("messages"), QStringLiteral("--token-file"),
                               path("open.token")};
        QCOMPARE(run(line, {}, node.url().toString()).err, QString());
        QVERIFY(QFile::setPermissions(path("open.token"), QFile::ReadOwner | QFile::ReadOther));
        const Ran ran = run(line, {}, node.url().toString());
        QCOMPARE(ran.code, 0);
        QVERIFY2(ran.err.contains(QLatin1String("chmod 600")), qPrintable(ran.err));
    }

    void aNewTokenIsAllThatIsPrinted()
    {
        const QByteArray made = tokenOf('n');
        FakeNode node(always(
            answer(200, json("{'status':'ok','name':'shop','token':'") + made + json("','expires':null}"))));
        const QString url = node.url().toString();
        const Ran ran =
            run(words("token create shop --allow send:orders,read:* --allow observe --expires 30d"), {}, url);
        QCOMPARE(ran.code, 0);
        QCOMPARE(ran.out.toLatin1(), made + '\n');
        QVERIFY2(ran.err.contains(QLatin1String("not shown again")), qPrintable(ran.err));
        QJsonObject asked = QJsonDocument::fromJson(node.requests.last().body).object();
        // The client chooses the token, and the first one can repeat its own creation.
        const QByteArray chosen = asked.take(QLatin1String("token")).toString().toLatin1();
        QVERIFY(chosen.startsWith("dsmsg_"));
        QCOMPARE(node.requests.last().authorization, "Bearer " + chosen);
        QCOMPARE(asked,
                 QJsonDocument::fromJson(
                     json("{'name':'shop','allow':['send:orders','read:*','observe'],'expires_in':2592000}"))
                     .object());

        const QStringList toFile =
            words("token create shop --allow observe --out") + QStringList{path("new.token")};
        const Ran kept = run(toFile, {}, url);
        QVERIFY2(kept.code == 0 && kept.out.isEmpty(), qPrintable(kept.err));
        QFile file(path("new.token"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), made + '\n');
        QCOMPARE(file.permissions() & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());
        // A second token would overwrite this one, which cannot be shown again.
        node.requests.clear();
        QCOMPARE(run(toFile, {}, url).code, 1);
        QVERIFY(node.requests.isEmpty());
    }

    void aTopicFilterInARightGetsAWarning()
    {
        FakeNode node(always(answer(200, json("{'name':'lamp','allow':[]}"))));
        const auto warning = [&](const QByteArray& rights) {
            const Ran ran = run(words("token change lamp --allow " + rights), {}, node.url().toString());
            return ran.code == 0 ? ran.err : QStringLiteral("failed");
        };
        QCOMPARE(warning("send:c++,read:a/#1,read:a:+,read:home/*,observe"), QString());
        QVERIFY(warning("read:home/+/on/#")
                    .endsWith(u"+ is not a wildcard. For all names with that prefix, write read:home/*\n"));
        QVERIFY(warning("observe,send:#").endsWith(u"write send:*\n"));
        QCOMPARE(QJsonDocument::fromJson(node.requests.last().body)[u"allow"][1].toString(), u"send:#");
    }

    void aRefusedTokenLeavesNoFile()
    {
        FakeNode node(
            always(answer(409, json("{'status':'error','reason':'the first one must administer'}"))));
        const Ran ran =
            run(words("token create shop --allow observe --out") + QStringList{path("none.token")}, {},
                node.url().toString());
        QCOMPARE(ran.code, 1);
        QVERIFY2(ran.err.contains(QLatin1String("must administer")), qPrintable(ran.err));
        QVERIFY(!QFile::exists(path("none.token")));
        QCOMPARE(run(words("token create shop")).code, 2);
    }

    void tokensAreListedAndRevoked()
    {
        FakeNode node(always(answer(
            200,
            json("{'tokens':[{'name':'shop','allow':['send:a','observe'],'created':1,'expires':null}]}"))));
        const QString url = node.url().toString();
        const Ran list = run(words("token list"), {}, url);
        QVERIFY2(list.out.contains(QLatin1String("send:a, observe")) &&
                     list.out.contains(QLatin1String("never")),
                 qPrintable(list.out));
        QCOMPARE(objects(run(words("token list --json"), {}, url).out).size(), 1);
        QCOMPARE(
            run({QStringLiteral("token"), QStringLiteral("revoke"), QStringLiteral("a/b")}, {}, url).code, 0);
        QCOMPARE(node.requests.last().method + ' ' + node.requests.last().target,
                 QByteArray("DELETE /tokens/a%2Fb"));
    }

    void theLastTokenIsRevokedOnPurposeOnly()
    {
        FakeNode node(always(answer(200, json("{'status':'ok'}"))));
        QCOMPARE(run(words("token revoke admin --open"), {}, node.url().toString()).code, 0);
        QCOMPARE(node.requests.last().target, QByteArray("/tokens/admin?open=true"));
    }

    // A node that refuses the token is reachable, and waiting does not change its answer.
    void aRefusalIsNoSilence()
    {
        FakeNode node(always(answer(401, json("{'status':'error','reason':'show a token'}"))));
        const QString url = node.url().toString();
        for (const char* line : {"status --wait 30", "time", "watch --count 1"}) {
            const Ran ran = run(words(line), {}, url);
            QVERIFY2(ran.out.contains(QLatin1String("refuses")) &&
                         ran.out.contains(QLatin1String("show a token")),
                     qPrintable(ran.out));
        }
        for (const char* line : {"status --quiet", "bench", "soak", "collect --json"})
            QCOMPARE(run(words(line), {}, url).code, 1);
        // The lines after the first would be refused like it.
        const QByteArray lines = QByteArray(json("{'payload':1}\n")).repeated(1000);
        node.requests.clear();
        const Ran sent = run(words("send --to all --ndjson --window 1"), lines, url);
        QCOMPARE(sent.code, 1);
        QVERIFY2(sent.err.contains(QLatin1String("continue from line 1")), qPrintable(sent.err));
        QVERIFY2(node.requests.size() < 20, QByteArray::number(node.requests.size()));
    }

    void statusWarnsOfAnOpenCluster()
    {
        for (const char* exposed : {"true", "false"}) {
            FakeNode node(
                always(answer(200, json("{'node_id':'n1','consensus':{'role':'Leader','leader_id':'n1'},"
                                        "'access':{'open':true,'tokens':0,'exposed':") +
                                       exposed + "}}")));
            const Ran ran = run(words("status"), {}, node.url().toString());
            QCOMPARE(ran.out.contains(QLatin1String("dsmsg token --help")), *exposed == 't');
        }
    }

    void doctorSeesWhoGetsIn()
    {
        const qint64 now = QDateTime::currentSecsSinceEpoch();
        const auto finds = [&](const char* access, const QByteArray& whoami) {
            FakeNode node([&](const FakeRequest& request) {
                return answer(200, request.target == "/whoami"
                                       ? whoami
                                       : json("{'node_id':'n1','access':") + json(access) + '}');
            });
            const QStringList line = words("doctor --json") + QStringList{folder_.path()};
            QString found;
            for (const QJsonObject& finding : objects(run(line, {}, node.url().toString()).out)) {
                const QString name = finding.value(QLatin1String("name")).toString();
                if (name == QLatin1String("access") || name == QLatin1String("token"))
                    found += name + QLatin1Char(' ') + finding.value(QLatin1String("level")).toString() +
                             QLatin1Char(' ');
            }
            return found;
        };
        const QByteArray nobody = json("{'open':true,'name':null,'allow':['administer'],'expires':null}");
        QCOMPARE(finds("{'open':true,'tokens':0,'exposed':true}", nobody), QStringLiteral("access warn "));
        const auto shop = [](qint64 end) {
            return json("{'open':false,'name':'shop','allow':['observe'],'expires':") +
                   QByteArray::number(end) + '}';
        };
        const char* closed = "{'open':false,'tokens':2,'exposed':false}";
        QCOMPARE(finds(closed, shop(now + 86400)), QStringLiteral("access ok token warn "));
    }

    void whoamiSaysWhatIsAllowed()
    {
        FakeNode node(always(answer(
            200,
            json("{'open':false,'name':'shop','allow':['send:orders','read:*'],'expires':1767225600.0}"))));
        const Ran ran = run(words("whoami"), {}, node.url().toString());
        QVERIFY2(ran.out.startsWith(QLatin1String("shop\n")) &&
                     ran.out.contains(QLatin1String("send:orders, read:*")),
                 qPrintable(ran.out));
        FakeNode open(always(answer(200, json("{'open':true,'name':null,'allow':[],'expires':null}"))));
        QVERIFY(run(words("whoami"), {}, open.url().toString()).out.contains(QLatin1String("everybody")));
    }
};

DSMSG_SUITE(TestCliAccess)
#include "tst_cli_access.moc"
