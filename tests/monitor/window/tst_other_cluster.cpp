// SPDX-License-Identifier: GPL-3.0-or-later
//
// After a change of cluster or token, the window holds nothing of the connection before. Every name in the
// first cluster has a mark, which is then sought in all items of every page, also in hidden ones.
#include <QAccessible>
#include <QFile>
#include <QQmlListReference>
#include <QTemporaryDir>

#include "tests/monitor/window/TopicsWindow.h"

namespace dsmsg::test {

class TestOtherCluster : public QObject
{
    Q_OBJECT

    const QString mark_ = u"zebra"_s;
    std::optional<TopicsWindow> page_;

    monitor::Session& session() { return page_->session(); }

    QStringList pages()
    {
        const QQmlListReference list(page_->window().window().property("pages").value<QObject*>(), "list");
        QStringList names;
        for (qsizetype row = 0; row < list.count(); ++row)
            names.append(list.at(row)->property("name").toString());
        return names;
    }

    static QStringList textsWith(const QString& word, QQuickItem* item)
    {
        QStringList found = QStringList{item->property("text").toString(), accessibleName(item)}.filter(word);
        for (QQuickItem* child : item->childItems())
            found += textsWith(word, child);
        return found;
    }

    QStringList textsWith(const QString& word)
    {
        return textsWith(word, page_->window().window().contentItem());
    }

    /// Leaves the marks on the pages, in a search, a drawer, a notice, a question and a receipt.
    void fillAndVisit()
    {
        page_->ask("PUT", u"/queue/zebra-jobs"_s, u"{'attempts':9}"_s);
        page_->send(u"zebra-jobs"_s, 30);
        page_->kill(u"zebra-jobs"_s, page_->take(u"zebra-jobs"_s, 3), {u"zebra-reason"_s});
        page_->ask("POST", u"/send"_s, u"{'recipient':'zebra-topic','payload':'zebra-value'}"_s);
        page_->ask("POST", u"/cluster/hooks"_s, u"{'name':'zebra-hook','from':'slack','secret':'s'}"_s);
        page_->ask("POST", u"/cluster/retention"_s, u"{'recipient':'zebra-rule','max_age':3600}"_s);
        QVERIFY(session().publisher()->send(session().publisher()->quickForm()));
        QVERIFY(await([this] { return session().publisher()->quickForm()->receipt()->seq() > 0; }));

        const QStringList marked{u"overview"_s, u"queues"_s, u"webhooks"_s,
                                 u"messages"_s, u"topics"_s, u"storage"_s};
        for (const QString& name : pages()) {
            page_->window().goTo(name);
            QVERIFY2(page_->window().settle() && (!marked.contains(name) || page_->shows(mark_)),
                     qPrintable(name));
        }
        page_->open(u"{'queue':'zebra-jobs'}"_s);
        page_->window().goTo(u"messages"_s);
        session().messages()->setProperty("searchText", mark_);
        page_->window().select(u"message"_s, QVariantMap{{u"seq"_s, 1}});
        QObject& shell = page_->window().shell();
        QMetaObject::invokeMethod(&shell, "noticeWanted", Q_ARG(QString, u"zebra-notice"_s),
                                  Q_ARG(QString, {}));
        const QVariant question = QVariantMap{{u"title"_s, u"zebra-question"_s}};
        QMetaObject::invokeMethod(&shell, "confirmationWanted", Q_ARG(QVariant, question));
        QVERIFY(page_->shows(u"zebra-question"_s));
    }

    void verifyNothingIsLeft()
    {
        QVERIFY(pages().size() > 5);
        handleEvents();
        QCOMPARE(page_->window().shell().property("page").toString(), u"messages"_s);
        QCOMPARE(textsWith(mark_), QStringList());
        QCOMPARE(session().publisher()->quickForm()->receipt()->state(), monitor::Receipt::None);
        for (const QString& name : pages()) {
            page_->window().goTo(name);
            QCOMPARE(textsWith(mark_), QStringList());
            QVERIFY2(page_->window().settle(), qPrintable(name));
            QCOMPARE(textsWith(mark_), QStringList());
        }
    }

    QString newToken(const QString& body)
    {
        return page_->ask("POST", u"/tokens"_s, body)[u"token"].toString();
    }

private Q_SLOTS:
    void init()
    {
        QAccessible::setActive(true);
        page_.emplace();
        QVERIFY(page_->start(1));
    }
    void cleanup() { page_.reset(); }

    void anotherAddress()
    {
        fillAndVisit();
        ProcessCluster other({.nodes = 1});
        QVERIFY(other.start() && page_->connectTo(other.url(0)));
        verifyNothingIsLeft();
        page_->window().goTo(u"messages"_s);
        QCOMPARE(textsWith(u"was restored"_s), QStringList());
    }

    void theEmbeddedCluster()
    {
        fillAndVisit();
        session().embedded()->start(1);
        QVERIFY(await([this] { return session().lab()->embedded() && session().cluster()->leader(); }));
        verifyNothingIsLeft();
    }

    void anotherClusterAtTheSameAddress()
    {
        fillAndVisit();
        const QString before = session().cluster()->clusterId();
        page_->nodes().wipe(0);
        QVERIFY(page_->nodes().restart(0));
        QVERIFY(page_->shows(u"restored or replaced"_s));
        QVERIFY(await(
            [&] { return session().cluster()->leader() && session().cluster()->clusterId() != before; }));
        QVERIFY(page_->shows(u"its messages have new numbers"_s));
        verifyNothingIsLeft();
    }

    void aNarrowerToken()
    {
        const QString node = page_->nodes().url(0);
        QVERIFY(page_->connectTo(node, newToken(u"{'name':'zebra-root','allow':['administer']}"_s)));
        const QString narrow = newToken(u"{'name':'watcher','allow':['observe']}"_s);
        page_->ask("POST", u"/send"_s, u"{'recipient':'lamp','payload':'zebra-value'}"_s);
        const QStringList guarded{u"access"_s, u"topics"_s, u"messages"_s};
        for (const QString& name : guarded) {
            page_->window().goTo(name);
            QVERIFY2(page_->shows(name == u"access" ? u"never expires"_s : u"zebra-value"_s),
                     qPrintable(name));
        }
        page_->window().select(u"message"_s, QVariantMap{{u"seq"_s, 1}});
        QVERIFY(page_->connectTo(node, narrow));
        verifyNothingIsLeft();
    }

    void theDraftStaysAndTheHistoryClaimsNothing()
    {
        page_->window().goTo(u"publish"_s);
        session().publisher()->history()->clear();
        session().publisher()->form()->setText(u"my draft"_s);
        QVERIFY(session().publisher()->send(session().publisher()->form()) && page_->shows(u"on disk on"_s));

        ProcessCluster other({.nodes = 1});
        QVERIFY(other.start() && page_->connectTo(other.url(0)));
        QVERIFY(page_->shows(u"No receipt from this cluster"_s));
        QCOMPARE(textsWith(u"on disk on"_s), QStringList());
        QCOMPARE(session().publisher()->history()->get(0)[u"seq"_s].toInt(), 0);
        QCOMPARE(session().publisher()->form()->text(), u"my draft"_s);

        QVERIFY(page_->connectTo(page_->nodes().url(0)) && page_->shows(u"on disk on"_s));
    }

    void anUnsavedSecretWaitsAtItsCluster()
    {
        page_->window().goTo(u"access"_s);
        QVERIFY(page_->click(u"Create the first token…"_s) &&
                page_->shows(u"Requests without a token are then refused"_s));
        page_->screen().press(Qt::Key_Return);
        QVERIFY(page_->shows(u"It is shown only once."_s));
        const QString secret = page_->screen().control(u"Token"_s)->property("text").toString();

        ProcessCluster other({.nodes = 1});
        QVERIFY(other.start() && page_->connectTo(other.url(0)) &&
                page_->shows(u"Everybody may do everything"_s));
        QCOMPARE(textsWith(secret), QStringList());
        QVERIFY(page_->connectTo(page_->nodes().url(0), secret) && page_->shows(secret));
    }

    void aTokenWithoutAnswerIsNotLost()
    {
        page_->window().goTo(u"access"_s);
        QVERIFY(page_->click(u"Create the first token…"_s) &&
                page_->shows(u"Requests without a token are then refused"_s));
        QVERIFY(page_->screen().control(u"Create the token"_s) != nullptr);
        page_->nodes().process(0).pause();
        page_->screen().press(Qt::Key_Return);
        // The button is disabled while its request is in flight.
        QVERIFY(await([this] { return page_->screen().control(u"Create the token"_s) == nullptr; }));
        session().connectAgain();
        page_->nodes().process(0).resume();
        QVERIFY(page_->shows(u"this token may not exist"_s));
        QVERIFY(page_->screen().control(u"Token"_s)->property("text").toString().size() > 20);
    }

    /// The fixture fails the test if QML warns.
    void everyPageEndsWithRequestsInFlight()
    {
        fillAndVisit();
        for (const QString& name : pages()) {
            page_->window().goTo(name);
            session().connectAgain();
            QVERIFY(await([this] { return session().cluster()->leader() != nullptr; }));
            handleEvents();
            session().connectAgain();
            session().connectAgain();
            QVERIFY(page_->connectTo(page_->nodes().url(0)) && page_->window().settle());
            QCOMPARE(page_->window().shell().property("page").toString(), name);
        }
    }

    void aLoadAndAnImportEndWithTheirConnection()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"orders.csv"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("sender,recipient,item\n" + QByteArray("shop,billing,washer\n").repeated(1000));
        file.close();
        ProcessCluster other({.nodes = 1});
        QVERIFY(other.start() && other.awaitLeader() >= 0);
        page_->window().goTo(u"publish"_s);
        session().draftImport()->read(QUrl::fromLocalFile(file.fileName()));
        session().load()->start();
        QVERIFY(await([this] {
            return session().load()->acknowledged() > 0 &&
                   session().draftImport()->state() == monitor::DraftImport::Ready;
        }));
        page_->nodes().process(0).pause();
        session().draftImport()->send();
        QVERIFY(session().publisher()->send(session().publisher()->quickForm()));
        const QPointer load = session().load();

        QVERIFY(page_->connectTo(other.url(0)));
        page_->nodes().process(0).resume();
        QVERIFY(load.isNull());
        QCOMPARE(session().load()->state(), monitor::LoadGenerator::Idle);
        QCOMPARE(session().draftImport()->state(), monitor::DraftImport::Empty);
        QCOMPARE(session().publisher()->history()->entry(0).record.result.outcome,
                 client::SendOutcome::Unknown);
        QVERIFY(page_->ask("GET", u"/messages"_s)[u"messages"].toArray().isEmpty());
    }

    void theButtonsOfTheWorkspaceMayEndIt()
    {
        QMetaObject::invokeMethod(&page_->window().shell(), "connectWanted", Q_ARG(int, -1));
        QVERIFY(page_->fill(u"Address of a node"_s, page_->nodes().url(0)));
        session().disconnectFromCluster();
        QVERIFY(page_->shows(u"Name, to save it as a profile"_s));
        page_->screen().press(Qt::Key_Return);
        QVERIFY(page_->hides(u"Name, to save it as a profile"_s) && page_->shows(u"Healthy"_s));

        page_->screen().press(Qt::Key_K, Qt::ControlModifier);
        QVERIFY(page_->fill(u"Command"_s, u"Disconnect"_s));
        page_->screen().press(Qt::Key_Return);
        QVERIFY(page_->shows(u"Not connected"_s));
        QVERIFY(page_->fill(u"Address of a node"_s, page_->nodes().url(0)));
        page_->screen().press(Qt::Key_Return);
        QVERIFY(page_->shows(u"Healthy"_s));
    }

    void aScenarioFollowsToTheEmbeddedClusterAndEndsThere()
    {
        page_->window().goTo(u"faults"_s);
        QVERIFY(page_->click(u"Break a local cluster instead"_s));
        QVERIFY(await([this] { return session().lab()->embedded() && session().lab()->run()->active(); }));
        session().lab()->run()->cancel();
        session().lab()->run()->breakIt(u"kill-leader"_s);
        const auto isDown = [](const monitor::EmbeddedNode* node) {
            return node->state() != monitor::EmbeddedNode::Running && !node->busy();
        };
        QVERIFY(await([&] { return std::ranges::any_of(session().embedded()->nodes(), isDown); }));

        QVERIFY(page_->connectTo(page_->nodes().url(0)) && !session().lab()->run()->active());
        QVERIFY(await([this] { return !session().lab()->wounded(); }));
    }
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestOtherCluster)
#include "tst_other_cluster.moc"
