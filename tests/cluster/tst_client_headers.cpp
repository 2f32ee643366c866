// SPDX-License-Identifier: GPL-3.0-or-later
//
// Headers and payloads of bytes on their way through real nodes, by the library and by `dsmsg`.
#include <QTemporaryFile>

#include "core/client/Client.h"
#include "tests/client/LongTimeouts.h"
#include "tests/support/Suite.h"
#include "tests/support/process/ClientProgram.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;
using namespace Qt::StringLiterals;

class TestClientHeaders : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QVERIFY(startCluster());
        QVERIFY(cluster().awaitLeader() >= 0);
        client_ = std::make_unique<client::Client>(withLongTimeouts(QUrl::fromStringList(cluster().urls())));
    }

    void theyComeBackAsTheyWereSent()
    {
        QList<client::Draft> drafts;
        for (const client::Headers& headers :
             {client::Headers(),
              {{u"z"_s, u""_s}, {u"z"_s, u"2"_s}, {u"größe"_s, u"€ +&%41\r\n\0x"_s}},
              {{u"a:b"_s, u" 1 "_s}},
              client::Headers(256, {u"n"_s, QString(255, u'x')})}) {
            drafts.append(job(headers, "1.0"));
            drafts.append(job(headers, QByteArray(1 << 20, '\xff'), "image/png"));
            drafts.append(job(headers, QByteArray(1 << 20, '\b'), "text/plain"));
            drafts.append(job(headers, "\xEF\xBB\xBFx\r\n", "text/csv"));
            drafts.append(job(headers, " {\"k\": 1} ", "application/cloudevents+json"));
        }
        for (const client::SendResult& result : sent(drafts))
            QVERIFY2(result.isStored(), qPrintable(result.reason));
        QList<client::Message> read;
        client::SubscribeQuery query;
        query.after = 0;
        const auto subscription =
            client_->subscribe(query, [&](const client::Message& message) { read.append(message); });
        QTRY_COMPARE_WITH_TIMEOUT(read.size(), drafts.size(), patienceMs);
        for (qsizetype i = 0; i < drafts.size(); ++i) {
            QCOMPARE(read[i].headers, drafts[i].headers);
            QVERIFY(read[i].body().bytes == drafts[i].payload);
            if (!drafts[i].contentType.isEmpty())
                QCOMPARE(read[i].body().contentType, drafts[i].contentType);
        }
    }

    void oneTooManyIsRefusedAlone()
    {
        const auto results = sent({job(client::Headers(257, {u"a"_s, u""_s}), "1"),
                                   job(client::Headers(256, {u"a"_s, u""_s}), "2")});
        QCOMPARE(results.size(), 2);
        QVERIFY(results[0].messageAtFault);
        QCOMPARE(results[0].status, 413);
        QVERIFY(results[1].isStored());
    }

    void aCommandGetsThemAndItsOutputKeepsThem()
    {
        run({u"send"_s, u"--to"_s, u"jobs"_s, u"-H"_s, u"z:1"_s, u"-H"_s, u"a: ü"_s, u"-H"_s, u"z=2"_s,
             u"hi"_s});
        run({u"work"_s, u"jobs"_s, u"--exec"_s, u"echo \"$DSMSG_HEADERS\""_s, u"--send-output"_s, u"next"_s,
             u"--drain"_s});
        run({u"work"_s, u"next"_s, u"--exec"_s, u"exit 1"_s, u"--on-error"_s, u"dead"_s, u"--drain"_s});
        const QByteArray dead = run({u"queue"_s, u"next"_s, u"--dead"_s}).output;
        QVERIFY2(dead.contains("headers\n") && dead.contains("z: 1, z: 2, a: ü\n"), dead.constData());
        const QByteArray inbox = run({u"inbox"_s, u"next"_s}).output;
        QVERIFY2(inbox.endsWith("{\"z\":[\"1\",\"2\"],\"a\":\"ü\"}  [z: 1, z: 2, a: ü]\n"),
                 inbox.constData());
    }

    void aCommandStartsWhateverTheHeadersAre()
    {
        QCOMPARE(sent({job({}, "1"), job({{u"a"_s, QString(60000, QChar(1))}}, "2")}).size(), 2);
        const ClientRun done =
            run({u"work"_s, u"jobs"_s, u"--exec"_s, u"echo \"${DSMSG_HEADERS-unset}\""_s, u"--drain"_s});
        QCOMPARE(done.output, QByteArray("{}\nunset\n"));
        QVERIFY2(done.errors.contains("DSMSG_HEADERS is not set"), done.errors.constData());
    }

    void aCopyKeepsThem()
    {
        QCOMPARE(
            sent({job({{u"z"_s, u"1"_s}, {u"a"_s, u"\n"_s}}, QByteArray(1 << 20, '\xff'), "a/b")}).size(), 1);
        QTemporaryFile file;
        QVERIFY(file.open());
        // Another id, because the cluster stores each once.
        file.write(
            run({u"inbox"_s, u"jobs"_s, u"--json"_s}).output.replace("\"msg_id\":\"", "\"msg_id\":\"copy"));
        QVERIFY(file.flush());
        run({u"send"_s, u"--import"_s, file.fileName()});
        const QByteArray both = run({u"inbox"_s, u"jobs"_s, u"--json"_s}).output;
        QCOMPARE(both.count("\"headers\":{\"z\":\"1\",\"a\":\"\\n\"}"), 2);
        QCOMPARE(both.count("\"base64\":\"" + QByteArray(1 << 20, '\xff').toBase64() + '"'), 2);
    }

private:
    static client::Draft job(const client::Headers& headers, const QByteArray& payload,
                             const QByteArray& contentType = {})
    {
        client::Draft draft;
        draft.recipient = u"jobs"_s;
        draft.headers = headers;
        draft.payload = payload;
        draft.contentType = contentType;
        return draft;
    }
    QList<client::SendResult> sent(const QList<client::Draft>& drafts)
    {
        const auto results = std::make_shared<QList<client::SendResult>>();
        client_->sendBatch(drafts, [results](const QList<client::SendResult>& all) { *results = all; });
        if (!QTest::qWaitFor([&] { return !results->isEmpty(); }, patienceMs))
            QTest::qFail("no results", __FILE__, __LINE__);
        return *results;
    }
    /// Runs `dsmsg` against the cluster. The test fails if the command does.
    ClientRun run(const QStringList& arguments)
    {
        ClientRun done = runClient(arguments + QStringList{u"--node"_s, cluster().urls().join(u',')});
        if (!done.ok())
            QTest::qFail(done.text().constData(), __FILE__, __LINE__);
        return done;
    }

    std::unique_ptr<client::Client> client_;
};

DSMSG_SUITE(TestClientHeaders)
#include "tst_client_headers.moc"
