// SPDX-License-Identifier: GPL-3.0-or-later
//
// The monitor is never locked out of its embedded cluster, whatever becomes of the tokens.
#include <QTest>

#include "app/monitor/cluster/ApiCall.h"
#include "app/monitor/cluster/Identity.h"
#include "tests/monitor/Aim.h"
#include "tests/monitor/window/Screen.h"
#include "tests/monitor/window/WindowTest.h"

namespace dsmsg::test {

class TestEmbeddedOwner : public QObject, protected WindowFixture
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QVERIFY(startMonitor()); }
    void cleanupTestCase() { window_.reset(); }

    void theFirstTokenGoesWithTheNextMessage()
    {
        QVERIFY(send());
        const QString secret = session().newToken();
        session().showToken(secret);
        QVERIFY(create(QStringLiteral("admin"), QStringLiteral("administer"), secret));
        QVERIFY(send());
    }

    void theTokenIsForgottenWithTheMonitor()
    {
        QVERIFY(startMonitor());
        QVERIFY(isOwner());
        QVERIFY(send());
        QVERIFY(!cluster().open());
        window_->goTo(QStringLiteral("access"));
        QVERIFY(await([this] { return Screen(window_->window()).shows(QStringLiteral("as its owner")); }));
    }

    void aNarrowTokenCanBeLeftAgain()
    {
        QVERIFY(useNew(QStringLiteral("watcher"), QStringLiteral("observe")));
        QVERIFY(window_->settle());
        QVERIFY(Screen(window_->window()).click(QStringLiteral("Continue as the owner")));
        QVERIFY(isOwner());
    }

    void aRevokedTokenLeavesTheOwnerIn()
    {
        QVERIFY(useNew(QStringLiteral("second"), QStringLiteral("administer")));
        call(QStringLiteral("DELETE"), QStringLiteral("/tokens/second")); // its answer may be cut off
        QVERIFY(isOwner());
    }

    void withoutTokensItIsOpenAgain()
    {
        QVERIFY(call(QStringLiteral("DELETE"), QStringLiteral("/tokens/watcher")));
        call(QStringLiteral("DELETE"), QStringLiteral("/tokens/admin"), {}, {{QStringLiteral("open"), true}});
        QVERIFY(await([this] { return cluster().open() && cluster().leader() != nullptr; }));
        QVERIFY(session().embedded()->ownerToken().isEmpty());
    }

private:
    monitor::ClusterMonitor& cluster() { return *session().cluster(); }
    bool startMonitor() { return openWindow(QSize(1024, 700)) && startEmbedded(*window_, 3); }
    bool isWho(const QString& name)
    {
        return await([&] { return cluster().leader() != nullptr && cluster().identity()->name() == name; });
    }
    bool isOwner() { return isWho(QStringLiteral("--admin-token-file")); }
    bool call(const QString& method, const QString& path, const QVariant& body = {},
              const QVariantMap& query = {})
    {
        monitor::ApiCall call;
        call.setCluster(&cluster());
        test::aim(call, method, path);
        call.setQuery(query);
        call.setBody(body);
        call.run();
        return await([&call] { return !call.busy(); }) && call.ok();
    }
    bool create(const QString& name, const QString& right, const QString& secret)
    {
        return call(QStringLiteral("POST"), QStringLiteral("/tokens"),
                    QVariantMap{{QStringLiteral("name"), name},
                                {QStringLiteral("allow"), QStringList{right}},
                                {QStringLiteral("token"), secret}});
    }
    bool useNew(const QString& name, const QString& right)
    {
        const QString secret = session().newToken();
        return create(name, right, secret) &&
               session().connectWith(session().currentUrls(), {}, secret).isEmpty() && isWho(name);
    }
    bool send()
    {
        monitor::MessageForm* form = session().publisher()->quickForm();
        return session().publisher()->send(form) &&
               await([form] { return form->receipt()->state() == monitor::Receipt::Done; }) &&
               form->receipt()->severity() == QLatin1String("good");
    }
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestEmbeddedOwner)
#include "tst_embedded_owner.moc"
