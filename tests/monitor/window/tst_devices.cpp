// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of devices, on three real nodes.
#include <algorithm>
#include <list>

#include "app/monitor/topics/DeviceRows.h"
#include "tests/monitor/window/TopicsWindow.h"

namespace dsmsg::test {

class TestDevices : public QObject
{
    Q_OBJECT

    std::optional<TopicsWindow> page_;

    /// Waits until the device has these values, which are given as "name=value".
    bool has(const QString& id, const QStringList& fields)
    {
        return await([&] {
            const QVariantMap entry = page_->model<monitor::DeviceRows>().entryOf(id);
            return std::ranges::all_of(fields, [&entry](const QString& field) {
                return entry.value(field.section(u'=', 0, 0)).toString() == field.section(u'=', 1);
            });
        });
    }

private Q_SLOTS:
    void init() { page_.emplace(); }
    void cleanup() { page_.reset(); }

    void devicesOfAllNodesAreOnlineAwayOrRefused()
    {
        QVERIFY(page_->start(3));
        ProcessCluster& nodes = page_->nodes();
        const QString root = page_->ask("POST", u"/tokens"_s, u"{'name':'root','allow':['administer']}"_s)
                                 .value(u"token")
                                 .toString();
        nodes.setToken(root.toUtf8());
        QVERIFY(nodes.awaitEqual() && page_->connectTo(nodes.url(0), root));
        MqttDevice panel(nodes.url(1), "wall-panel", MqttDevice::Session::Clean, root.toUtf8());
        QVERIFY(panel.subscribe("home/+/lamp") && panel.subscribe("alarm/#"));
        MqttDevice valve(nodes.url(2), "garden-valve", MqttDevice::Session::Lasting, root.toUtf8());
        QVERIFY(valve.subscribe("garden/valve/set"));
        valve.leave();
        const MqttDevice stranger(nodes.url(0), "<b>shelly-plug", MqttDevice::Session::Clean, "wrong");

        QVERIFY(page_->openTopics(u"{'show':'devices'}"_s));
        QVERIFY(has(u"garden-valve"_s, {u"state=away"_s}));
        page_->send(u"garden/valve/set"_s, 3);
        QVERIFY(has(u"garden-valve"_s, {u"backlog=3"_s, u"subscriptions=1"_s, u"node=n3"_s,
                                        u"closedReason=it has sent a DISCONNECT"_s}));
        QVERIFY(has(u"wall-panel"_s, {u"state=online"_s, u"node=n2"_s, u"subscriptions=2"_s}));
        QVERIFY(has(u"<b>shelly-plug"_s, {u"state=refused"_s, u"node=n1"_s}));
        QVERIFY(page_->clickText(u"wall-panel"_s) && page_->shows(u"Subscriptions: alarm/#, home/+/lamp"_s));
        QVERIFY(page_->clickText(u"<b>shelly-plug"_s) && page_->shows(u"Refused at n1"_s));
        page_->keepLooks(u"devices"_s);

        QVERIFY(page_->fill(u"Search devices"_s, u"ALARM"_s) && page_->hides(u"garden-valve"_s));
        QVERIFY(page_->shows(u"wall-panel"_s));
        QVERIFY(page_->openTopics(u"{'show':'devices','device':'garden-valve'}"_s));
        QVERIFY(page_->shows(u"its session ends"_s) && page_->hides(u"wall-panel"_s));
        nodes.kill(nodes.othersThan(nodes.leader()).front());
        QVERIFY(page_->shows(u"No answer from n"_s));
    }

    void moreDevicesThanAPageHasAreListed()
    {
        constexpr int devices = 1100;
        QVERIFY(page_->start(1) && page_->openTopics(u"{'show':'devices'}"_s));
        const auto& rows = page_->model<monitor::DeviceRows>();
        for (int first = 0; first < devices; first += 100) {
            std::list<MqttDevice> some;
            for (int number = first; number < first + 100; ++number)
                some.emplace_back(page_->nodes().url(0), "meter-" + QByteArray::number(number),
                                  MqttDevice::Session::Lasting);
            for (MqttDevice& device : some)
                QVERIFY(device.subscribe("firmware"));
        }
        QVERIFY(await([&] { return rows.counts().value(u"away"_s) == devices; }));
        QVERIFY(has(u"meter-0"_s, {u"node=n1"_s, u"subscriptions=1"_s}));
        QCOMPARE(rows.get(devices - 1).value(u"entry"_s).toMap().value(u"id"_s).toString(), u"meter-1099"_s);
    }
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestDevices)
#include "tst_devices.moc"
