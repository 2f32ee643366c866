// SPDX-License-Identifier: GPL-3.0-or-later
//
// The hooks on the page of webhooks, on real nodes with tokens. Each test goes on where the one before has
// ended.
#include <QMessageAuthenticationCode>

#include "tests/monitor/window/WebhooksWindow.h"
#include "tests/support/process/HttpClient.h"

namespace dsmsg::test {

class TestHooksPage : public QObject
{
    Q_OBJECT

private:
    /// Delivers an event as GitHub does, and returns the status. Without a secret it has no signature.
    int deliver(int node, const QString& secret)
    {
        const QByteArray body = "{\"event\":" + QByteArray::number(++events_) + '}';
        HttpClient source(page_->nodes().url(node));
        QByteArray request = source.format("POST", "/hooks/payments", body);
        if (!secret.isEmpty())
            request.insert(
                request.indexOf('\n') + 1,
                "X-Hub-Signature-256: sha256=" +
                    QMessageAuthenticationCode::hash(body, secret.toUtf8(), QCryptographicHash::Sha256)
                        .toHex() +
                    "\r\n");
        const QDeadlineTimer deadline(patienceMs);
        page_->nodes().awaitEqual();
        return source.write(request, deadline) ? source.receive(deadline).status : 0;
    }
    QJsonObject hook()
    {
        return page_->ask("GET", u"/cluster/hooks?name=payments"_s).value(u"hooks")[0].toObject();
    }

    std::optional<WebhooksWindow> page_;
    QString secret_;
    int events_ = 0;

private Q_SLOTS:
    void initTestCase()
    {
        page_.emplace();
        QVERIFY(page_->start());
    }

    void cleanup() { page_->explainFailure(); }

    void cleanupTestCase() { page_.reset(); }

    void thePaletteFindsThePage()
    {
        page_->screen().press(Qt::Key_K, Qt::ControlModifier);
        QVERIFY(page_->fill(u"Command"_s, u"webhooks"_s));
        QVERIFY(page_->shows(u"refusals, attempts, replay"_s));
        page_->screen().press(Qt::Key_Return);
        QVERIFY(page_->shows(u"No hook yet"_s));
    }

    void aNewHookShowsItsSecretOnceAndItsAddress()
    {
        QVERIFY(page_->click(u"New hook…"_s));
        QVERIFY(page_->fill(u"Name"_s, u"pay/ments"_s) && page_->click(u"Create the hook"_s));
        QVERIFY(page_->shows(u"name must be 1 to 100 ASCII letters"_s));
        QCOMPARE(page_->flaws(u"hook-form"_s), QStringList());
        QVERIFY(page_->fill(u"Name"_s, u"payments"_s) && page_->click(u"Create the hook"_s));
        QVERIFY(page_->shows(u"It is shown only once"_s));
        QCOMPARE(page_->flaws(u"hook-secret"_s), QStringList());
        secret_ = page_->takeSecret(u"I have saved it"_s);
        QVERIFY(secret_.size() >= 32);
        QVERIFY(hook().value(u"exclusive").toBool());
        QVERIFY(page_->shows(page_->nodes().url(page_->nodes().leader()) + u"/hooks/payments"_s));
        QVERIFY(page_->shows(u"No event yet"_s) && !page_->screen().shows(secret_));
    }

    void countsAndRefusalsAreThoseOfAllNodes()
    {
        for (int node = 0; node < 3; ++node)
            QCOMPARE(deliver(node, secret_), 200);
        QVERIFY(page_->shows(u"Accepting"_s));
        for (int time = 0; time < 4; ++time)
            QCOMPARE(deliver(1, u"wrong"_s), 403);
        QCOMPARE(deliver(2, {}), 403);
        QVERIFY(page_->reads({u"stored: 3"_s}) && page_->reads({u"refused: 5"_s}) &&
                page_->reads({u"waiting: 3"_s}));
        QVERIFY(page_->reads({u"from 127.0.0.1, at "_s + ProcessCluster::id(1), u"does not match"_s,
                              u"Rotate the secret here"_s}));
        QVERIFY(page_->reads({u"at "_s + ProcessCluster::id(2), u"The request has no signature"_s,
                              u"Give the source its secret"_s}));
        QVERIFY(page_->shows(u"4 ×"_s));
        QCOMPARE(page_->flaws(u"hook"_s), QStringList());
    }

    void theListHasTheRefusingHooksFirstAndIsSearched()
    {
        page_->ask("POST", u"/cluster/hooks"_s, u"{'name':'alerts','from':'slack','secret':'s'}"_s);
        page_->visit(u"{'show':'hooks'}"_s);
        QVERIFY(page_->reads(
            {u"Hook: payments, State: Refusing, Source: github, Stored: 3, Refused: 5, Waiting: 3"_s}));
        QVERIFY(page_->shows(u"alerts"_s));
        QCOMPARE(page_->flaws(u"hooks"_s), QStringList());
        page_->screen().control(u"List of hooks"_s)->forceActiveFocus();
        page_->screen().press(Qt::Key_Down);
        page_->screen().press(Qt::Key_Return);
        QVERIFY(page_->shows(u"/hooks/payments"_s) && page_->shows(u"4 ×"_s));
        page_->screen().press(Qt::Key_Backspace);
        QVERIFY(page_->fill(u"Find a hook"_s, u"LERT"_s));
        QVERIFY(page_->lacks({u"Hook: payments"_s}) && page_->choose(u"alerts"_s));
        QVERIFY(page_->shows(u"/hooks/alerts"_s));
    }

    void aPausedHookStillAcceptsEvents()
    {
        page_->visit(u"{'hook':'payments'}"_s);
        QVERIFY(page_->click(u"Pause…"_s) && page_->click(u"Pause the queue"_s));
        QVERIFY(page_->shows(u"The hook still accepts events"_s));
        QCOMPARE(deliver(0, secret_), 200);
        QVERIFY(page_->shows(u"Queue paused"_s));
        QCOMPARE(page_->take(u"payments"_s, 10).size(), 0);
        QVERIFY(page_->click(u"Resume"_s) && page_->shows(u"Accepting"_s));
        QCOMPARE(page_->take(u"payments"_s, 10).size(), 4);
    }

    void bothSecretsWorkAfterARotationUntilTheOverlapIsEnded()
    {
        QVERIFY(page_->click(u"Rotate the secret…"_s) && page_->shows(u"accepts both secrets"_s));
        QCOMPARE(page_->flaws(u"rotation"_s), QStringList());
        QVERIFY(page_->click(u"Rotate the secret"_s));
        const QString next = page_->takeSecret(u"I have saved it"_s);
        QVERIFY(page_->shows(u"The previous secret works until"_s));
        QCOMPARE(deliver(0, next), 200);
        QCOMPARE(deliver(1, secret_), 200);
        QVERIFY(page_->click(u"Change…"_s) && page_->click(u"Refuse the previous secret"_s));
        QVERIFY(page_->fill(u"Event key"_s, u"body:customer"_s) && page_->click(u"Change the hook"_s));
        QVERIFY(page_->shows(u"The hook is changed."_s));
        QCOMPARE(hook().value(u"key_from").toString(), u"body:customer"_s);
        QCOMPARE(deliver(1, secret_), 403);
        QCOMPARE(deliver(2, next), 200);
        QVERIFY(page_->shows(u"Events without a value at"_s));
    }

    void anObserverSeesAllAndChangesNothing()
    {
        QVERIFY(page_->connectAs(u"watcher"_s, page_->newToken(u"watcher"_s, u"'observe'"_s)));
        page_->visit(u"{'hook':'payments'}"_s);
        QVERIFY(page_->reads({u"refused: 6"_s}) && page_->reads({u"waiting: 7"_s}));
        QVERIFY(page_->hides(u"Rotate the secret…"_s));
        QVERIFY(page_->screen().control(u"Change…"_s) == nullptr && !page_->screen().shows(u"HTTP"_s));
        QVERIFY(page_->connectAsRoot());
    }

    void aRemovedHookIsSaidNotToExist()
    {
        page_->visit(u"{'hook':'alerts'}"_s);
        QVERIFY(page_->click(u"Remove the hook…"_s) && page_->click(u"Remove it"_s));
        QVERIFY(page_->reads({u"Hook: payments"_s}) && page_->lacks({u"Hook: alerts"_s}));
        page_->visit(u"{'hook':'alerts'}"_s);
        QVERIFY(page_->shows(u"does not exist"_s));
    }

    void theCountsOfADeadNodeAreSaidToBeMissing()
    {
        page_->visit(u"{'hook':'payments'}"_s);
        const int leader = page_->nodes().leader();
        page_->nodes().kill(leader);
        QVERIFY(page_->shows(u"The counts of %1 are missing"_s.arg(ProcessCluster::id(leader))));
        QVERIFY(page_->shows(u"/hooks/payments"_s));
    }

    void anotherClusterShowsNoneOfThem()
    {
        page_->visit(u"{'show':'hooks'}"_s);
        QVERIFY(page_->reads({u"Hook: payments"_s}));
        QVERIFY(startEmbedded(page_->window(), 1));
        QVERIFY(page_->shows(u"No hook yet"_s));
    }
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestHooksPage)
#include "tst_hooks_page.moc"
