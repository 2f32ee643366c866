// SPDX-License-Identifier: GPL-3.0-or-later
//
// MQTT users and sessions in the window, and the way from a refusal to its remedy, with the clients of
// Mosquitto.
#include <QProcess>
#include <QStandardPaths>

#include "tests/monitor/window/TopicsWindow.h"

namespace dsmsg::test {

class TestMqttUsers : public QObject
{
    Q_OBJECT

    std::optional<TopicsWindow> page_;

    /// Runs mosquitto_pub or mosquitto_sub. Returns its complaint; "": it had none.
    QString complaintOf(const QString& program, const QString& arguments)
    {
        QProcess client;
        const QString port = QString::number(QUrl(page_->nodes().url(0)).port());
        client.start(u"mosquitto_"_s + program,
                     u"-h 127.0.0.1 -p %1 -V 5 -q 1 %2"_s.arg(port, arguments).split(u' '));
        return await([&] { return client.state() == QProcess::NotRunning; })
                   ? QString::fromUtf8(client.readAllStandardError())
                   : u"it hangs"_s;
    }
    bool openDevice(const QString& id)
    {
        return page_->openTopics(u"{'show':'devices','device':'%1'}"_s.arg(id));
    }
    bool save() { return page_->click(u"Save the user"_s) && page_->hides(u"Save the user"_s); }
    QJsonObject user(const QString& name)
    {
        for (const QJsonValue one :
             page_->ask("GET", u"/mqtt/users?limit=1000"_s).value(u"users").toArray()) {
            if (one[u"name"] == name)
                return one.toObject();
        }
        return {};
    }
    QString rightsOf(const QString& name)
    {
        QStringList rights = user(name).value(u"allow").toVariant().toStringList();
        rights.sort();
        return rights.join(u' ');
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (QStandardPaths::findExecutable(u"mosquitto_pub"_s).isEmpty())
            QSKIP("mosquitto_pub is not installed");
        page_.emplace();
        QVERIFY(page_->start(3) && page_->openTopics(u"{'show':'users'}"_s));
        QVERIFY(page_->shows(u"Create a token before you add users"_s));
        const QString root = page_->newToken(u"root"_s, u"'administer'"_s);
        page_->nodes().setToken(root.toUtf8());
        QVERIFY(page_->nodes().awaitEqual() && page_->connectAs(u"root"_s, root));
    }
    void cleanupTestCase() { page_.reset(); }

    void eachRefusalLeadsToItsRemedy()
    {
        const QString door = u"-i garage-door -u lamp -P sesame -t home/door"_s;
        QVERIFY(!complaintOf(u"pub"_s, door + u" -m open"_s).isEmpty());
        QVERIFY(openDevice(u"garage-door"_s) && page_->shows(u"Create this user…"_s));
        page_->keepLooks(u"refused"_s);
        QVERIFY(page_->click(u"Create this user…"_s) && page_->fill(u"Chosen password"_s, u"sesam"_s));
        page_->keepLooks(u"new-user"_s);
        QVERIFY(!page_->screen().shows(u"\"sesam"_s) && save());

        QVERIFY(!complaintOf(u"pub"_s, door + u" -m open"_s).isEmpty());
        QVERIFY(openDevice(u"garage-door"_s) && page_->click(u"Set the password…"_s));
        QVERIFY(page_->fill(u"Chosen password"_s, u"sesame"_s) && save());

        QVERIFY(await([&] { return complaintOf(u"pub"_s, door + u" -m open"_s).contains(u"Publish"_s); }));
        QVERIFY(openDevice(u"garage-door"_s) && page_->shows(u"  a message is refused"_s)); // in the table
        QVERIFY(page_->click(u"Grant the right…"_s) && page_->shows(u"Change the user"_s));
        page_->keepLooks(u"grant"_s);
        QVERIFY(save() && await([&] { return complaintOf(u"pub"_s, door + u" -m open"_s).isEmpty(); }));

        QVERIFY(!complaintOf(u"sub"_s, door + u"/a,b -E"_s).isEmpty());
        QVERIFY(page_->openTopics(u"{'show':'devices','device':'garage-door'}"_s) &&
                page_->shows(u"a subscription is refused"_s));
        QVERIFY(page_->click(u"Grant the right…"_s) && save());
        QCOMPARE(rightsOf(u"lamp"_s), u"publish:home/door subscribe:home/door/a,b"_s);
        QVERIFY(await([&] { return complaintOf(u"sub"_s, door + u"/a,b -E"_s).isEmpty(); }));
    }

    void anAnonymousDeviceIsAdmitted()
    {
        const QString porch = u"-i porch -t porch -m on"_s;
        QVERIFY(!complaintOf(u"pub"_s, porch).isEmpty());
        QVERIFY(openDevice(u"porch"_s) && page_->click(u"Create a user…"_s));
        QVERIFY(page_->click(u"to publish to the topics"_s) &&
                page_->fill(u"to publish to the topics: names"_s, u"%c"_s));
        QVERIFY(save() && await([&] { return complaintOf(u"pub"_s, porch).isEmpty(); }));
    }

    void aTokenGetsTheRightThatItsDeviceLacks()
    {
        const QString meter =
            u"-i meter -u x -P %1 -t meters/1 -m 7"_s.arg(page_->newToken(u"meters"_s, u"'observe'"_s));
        QVERIFY(await([&] { return complaintOf(u"pub"_s, meter).contains(u"Publish"_s); }));
        QVERIFY(openDevice(u"meter"_s) && page_->click(u"Grant the right…"_s));
        QVERIFY(page_->shows(u"The new rights: observe, send:meters/1."_s) &&
                page_->click(u"Change the token"_s));
        QVERIFY(await([&] { return complaintOf(u"pub"_s, meter).isEmpty(); }));
    }

    void anEndedTokenLeadsToItsForm()
    {
        const QJsonObject made =
            page_->ask("POST", u"/tokens"_s, u"{'name':'brief','allow':['send'],'expires_in':1}"_s);
        const QString pump = u"-i pump -u x -P %1 -t pump -m on"_s.arg(made[u"token"].toString());
        QVERIFY(await([&] { return complaintOf(u"pub"_s, pump).contains(u"Connection"_s); }));
        QVERIFY(openDevice(u"pump"_s) && page_->click(u"Extend the token…"_s));
        QVERIFY(page_->shows(u"Change the token brief"_s) && page_->click(u"Cancel"_s));
    }

    void aGeneratedPasswordIsShownOnceAndLogsIn()
    {
        QVERIFY(page_->openTopics(u"{'show':'users'}"_s) && page_->click(u"New user…"_s) &&
                page_->shows(u"Logs in by"_s));
        QVERIFY(page_->fill(u"User name"_s, u"lamp"_s) && page_->shows(u"This user exists"_s));
        QVERIFY(page_->screen().control(u"Save the user"_s) == nullptr);
        QVERIFY(page_->fill(u"User name"_s, u"<b>valve"_s) && page_->click(u"to publish to the topics"_s) &&
                save());
        QVERIFY(page_->shows(u"It is shown only once"_s) && page_->shows(u"publish:#"_s));
        QCOMPARE(user(u"<b>valve"_s).value(u"reach").toString(), u"mqtt"_s);
        page_->keepLooks(u"users"_s);
        const QString password = page_->screen().control(u"Password"_s)->property("text").toString();
        QVERIFY(await(
            [&] { return complaintOf(u"pub"_s, u"-u <b>valve -P %1 -t a -m b"_s.arg(password)).isEmpty(); }));
        page_->session().connectAgain();
        QVERIFY(await([&] { return page_->session().cluster()->leader() != nullptr; }));
        QVERIFY(page_->openTopics(u"{'show':'users'}"_s) && page_->shows(u"The password of"_s));
        QVERIFY(page_->click(u"I have saved it"_s) && page_->hides(password));
    }

    void aUserAmongManyKeepsWhatIsNotChanged()
    {
        QStringList many;
        for (int number = 100; number < 350; ++number)
            many.append(
                u"{'name':'meter-%1','login':'certificate','reach':'mqtt','allow':['send:$*','deny:a, b'],'limits':{'rate':5}}"_s
                    .arg(number));
        page_->ask("POST", u"/mqtt/users"_s, u"{'users':[%1]}"_s.arg(many.join(u',')));
        QVERIFY(page_->shows(u"meter-100"_s)); // the rows move the button
        QVERIFY(page_->click(u"Next page"_s) && page_->shows(u"meter-200"_s));
        QVERIFY(page_->fill(u"Search users"_s, u"meter-333"_s) && page_->clickText(u"meter-334"_s));
        QVERIFY(page_->click(u"to subscribe to the topics"_s) && page_->fill(u"Connections"_s, u"2"_s) &&
                save());
        QCOMPARE(rightsOf(u"meter-334"_s), u"deny:a, b send:$* subscribe:#"_s);
        const QJsonObject saved = user(u"meter-334"_s);
        QVERIFY(saved[u"login"] == u"certificate"_s && saved[u"reach"] == u"mqtt"_s);
        QVERIFY(saved[u"limits"][u"rate"] == 5 && saved[u"limits"][u"connections"] == 2);

        QVERIFY(page_->clickText(u"meter-334"_s) && page_->click(u"Remove the user…"_s) &&
                page_->click(u"Remove it"_s));
        QVERIFY(page_->shows(u"The user is removed."_s) && user(u"meter-334"_s).isEmpty());
    }

    void deletingTheLastTopicTakesTheRightAway()
    {
        page_->ask(
            "POST", u"/mqtt/users"_s,
            u"{'users':[{'name':'bell','password':'p','allow':['publish:a','deny:b','subscribe:c']}]}"_s);
        QVERIFY(page_->openTopics(u"{'show':'users','user':{'name':'bell'}}"_s) &&
                page_->shows(u"Change the user"_s));
        QVERIFY(page_->fill(u"to publish to the topics: names"_s, u" "_s) &&
                page_->fill(u"but never to use the topics: names"_s, u" "_s) && save());
        QCOMPARE(rightsOf(u"bell"_s), u"subscribe:c"_s);
    }

    void anOpenFormUndoesNoChangeOfSomebodyElse()
    {
        QVERIFY(page_->openTopics(u"{'show':'users','user':{'name':'bell','right':'publish:x'}}"_s) &&
                page_->shows(u"publish:x."_s));
        page_->ask("POST", u"/mqtt/users"_s, u"{'users':[{'name':'bell','allow':['deny:secret']}]}"_s);
        QVERIFY(page_->shows(u"rights: deny:secret, publish:x."_s) && save());
        QCOMPARE(rightsOf(u"bell"_s), u"deny:secret publish:x"_s);

        QVERIFY(page_->openTopics(u"{'show':'users','user':{'name':'bell','right':'publish:y'}}"_s) &&
                page_->shows(u"publish:y."_s));
        page_->ask("POST", u"/mqtt/users"_s, u"{'users':[{'name':'bell','remove':true}]}"_s);
        QVERIFY(page_->shows(u"removed while the form was open"_s) &&
                page_->screen().control(u"Save the user"_s) == nullptr);
        QVERIFY(page_->click(u"Cancel"_s));
    }

    void aUserAtItsLimitLeadsToItsForm()
    {
        page_->ask(
            "POST", u"/mqtt/users"_s,
            u"{'users':[{'name':'fan','password':'p','allow':['subscribe'],'limits':{'subscriptions':1}}]}"_s);
        MqttDevice fan(page_->nodes().url(page_->nodes().leader()), "fan", MqttDevice::Session::Clean, "p");
        QVERIFY(fan.subscribe("a") && !fan.subscribe("b"));
        QVERIFY(openDevice(u"fan"_s) && page_->click(u"Raise the limit…"_s) &&
                page_->shows(u"Change the user"_s));
        QVERIFY(page_->fill(u"Subscriptions"_s, u"2"_s) && save());
        QCOMPARE(user(u"fan"_s).value(u"limits")[u"subscriptions"].toInt(), 2);
    }

    void aDeviceIsClosedAndItsSessionDeleted()
    {
        MqttDevice lamp(page_->nodes().url(1), "lamp", MqttDevice::Session::Lasting, "sesame");
        QVERIFY(lamp.subscribe("home/door/a,b"));
        QVERIFY(openDevice(u"lamp"_s) && page_->click(u"Close its connection"_s));
        QVERIFY(page_->shows(u"The connection is closed."_s) && page_->shows(u"offline since"_s));
        QVERIFY(page_->click(u"Delete its session…"_s) && page_->click(u"Delete it"_s));
        QVERIFY(page_->shows(u"The session is deleted."_s) && page_->hides(u"Delete its session…"_s));
        QVERIFY(page_->ask("GET", u"/mqtt/sessions?id=lamp"_s).value(u"sessions").toArray().isEmpty());
    }
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestMqttUsers)
#include "tst_mqtt_users.moc"
