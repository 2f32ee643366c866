// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a user does on the page of topics: search, open a value, publish, and delete.
#include <QJsonDocument>

#include "app/monitor/topics/TopicHistory.h"
#include "tests/monitor/window/TopicsWindow.h"

namespace dsmsg::test {

class TestTopicsPage : public QObject
{
    Q_OBJECT

    static QByteArray climate(int tenths)
    {
        return R"({"battery":97,"climate":{"celsius":)" + QByteArray::number(tenths / 10.0) +
               R"(,"humidity":48.2},"linkquality":120,"update":{"state":"idle"}})";
    }

    std::optional<TopicsWindow> page_;
    std::optional<MqttDevice> device_;

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY(page_.emplace().start(1));
        device_.emplace(page_->nodes().url(0), "zigbee2mqtt");
        device_->retain("home/kitchen/lamp", "<b>on</b>");
        device_->retain("home/hall/lamp", "off");
        device_->publish("home/Küche 100%/door", "shut");
        device_->publish("garden/camera", "\xff\xd8");
        for (const int tenths : {201, 204, 209, 215}) {
            device_->publish("zigbee2mqtt/bath_sensor", climate(tenths));
            // The chart needs a time between the values.
            QVERIFY(await([&] {
                return QJsonDocument(page_->ask("GET", u"/messages"_s))
                    .toJson()
                    .contains(QByteArray::number(tenths / 10.0) + ",\n");
            }));
        }
        QVERIFY(page_->openTopics());
    }

    void cleanupTestCase()
    {
        device_.reset();
        page_.reset();
    }

    void valuesAreShownAsTextAndBranchesFold()
    {
        for (const QString& text :
             {u"<b>on</b>"_s, u"retained"_s, u"21.5"_s, u"application/octet-stream"_s, u"5 topics"_s})
            QVERIFY2(page_->shows(text), qPrintable(text));
        page_->keepLooks(u"tree"_s);
        QVERIFY(page_->clickText(u"kitchen"_s) && page_->hides(u"<b>on</b>"_s));
        page_->screen().press(Qt::Key_Right);
        QVERIFY(page_->shows(u"<b>on</b>"_s));
    }

    void aPartOfANameOrAFilterFindsTopics()
    {
        QVERIFY(page_->fill(u"Search topics"_s, u"KITCH"_s));
        page_->awaitValues({{u"home/kitchen/lamp"_s, u"<b>on</b>"_s}});
        QVERIFY(page_->shows(u"1 of 5 topics"_s));
        QVERIFY(page_->fill(u"Search topics"_s, u"home/+/door"_s));
        page_->awaitValues({{u"home/Küche 100%/door"_s, u"shut"_s}});
        QVERIFY(page_->fill(u"Search topics"_s, u"c++"_s) && page_->shows(u"No topic matches"_s));
        QVERIFY(page_->openTopics(u"{'topic':'home/Küche 100%/door'}"_s) &&
                page_->shows(u"History: 1 value"_s));
        QVERIFY(page_->fill(u"Search topics"_s, {}) && page_->shows(u"bath_sensor"_s));
    }

    void aValueOpensWithItsHistoryDifferenceAndPlot()
    {
        QVERIFY(page_->clickText(u"bath_sensor"_s) && page_->shows(u"History: 4 values"_s));
        QVERIFY(page_->shows(uR"("celsius": 21.5)"_s));
        auto& history = page_->model<monitor::TopicHistory>();
        QCOMPARE(history.numbers(),
                 QStringList({u"battery"_s, u"climate.celsius"_s, u"climate.humidity"_s, u"linkquality"_s}));
        page_->screen().control(u"Number to plot"_s)->forceActiveFocus();
        page_->screen().press(Qt::Key_Down);
        QCOMPARE(history.series()->points().front().value, 20.1);
        device_->publish("zigbee2mqtt/bath_sensor", climate(198));
        QVERIFY(await([&] { return history.series()->count() == 5; }));
        QCOMPARE(history.series()->latest(), 19.8);
        page_->keepLooks(u"value"_s);

        QVERIFY(page_->clickText(u"Difference"_s));
        QVERIFY(await([&] {
            return page_->item(uR"(−     "celsius": 21.5,)"_s) && page_->item(uR"(+     "celsius": 19.8,)"_s);
        }));
        page_->keepLooks(u"difference"_s);
        page_->screen().control(u"History"_s)->forceActiveFocus();
        for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Down, Qt::Key_Return})
            page_->screen().press(key);
        QVERIFY(await([&] { return page_->item(uR"(−     "celsius": 20.9,)"_s) != nullptr; }));
        QVERIFY(page_->click(u"Follow the newest"_s) && page_->clickText(u"Value"_s));
    }

    void aLargeValueCanBeReadToItsEnd()
    {
        const QByteArray large = '[' + QByteArray(R"({"model":"lamp"},)").repeated(20'000) + R"("the end"])";
        device_->publish("large", large);
        QVERIFY(page_->openTopics(u"{'topic':'large'}"_s) && page_->shows(uR"("model": "lamp")"_s));
        QMetaObject::invokeMethod(page_->screen().control(u"Lines of the value"_s), "positionViewAtEnd");
        QVERIFY(page_->shows(u"the end"_s));
        QCOMPARE(page_->model<monitor::TopicHistory>().shownText().toUtf8(), large);
    }

    void textIsPublishedAsTextWithItsQos()
    {
        MqttDevice lamp(page_->nodes().url(0), "lamp");
        QVERIFY(lamp.subscribe("set/#"));
        QVERIFY(page_->openTopics(u"{'topic':'home/hall/lamp'}"_s));
        QVERIFY(page_->click(u"Publish…"_s) && page_->fill(u"Topic"_s, u"set/lamp"_s));
        QVERIFY(page_->fill(u"Text to publish"_s, uR"(say "on")"_s));
        QVERIFY(page_->clickText(u"QoS 2"_s) && page_->click(u"Publish now"_s));
        QCOMPARE(lamp.received(), R"(set/lamp 2 say "on")");
        QVERIFY(page_->shows(u"Published in"_s));
        page_->keepLooks(u"publish"_s);
        QVERIFY(page_->ask("GET", u"/retained?filter=set/#"_s).value(u"messages").toArray().isEmpty());

        QVERIFY(page_->fill(u"Text to publish"_s, u"21.50"_s) && page_->click(u"Retain"_s));
        QVERIFY(page_->click(u"Publish now"_s));
        QCOMPARE(lamp.received(), "set/lamp 2 21.50");
        QCOMPARE(page_->ask("GET", u"/retained?filter=set/#"_s).value(u"messages").toArray().size(), 1);
        page_->screen().press(Qt::Key_Escape);
    }

    void aRetainedBranchIsDeletedAfterAQuestionWithItsCount()
    {
        for (int number = 0; number < 1001; ++number)
            device_->retain("old/" + QByteArray::number(number), "1");
        device_->retain("old", "itself");
        device_->retain("older/a", "stays");
        QVERIFY(page_->openTopics(u"{'topic':'old'}"_s));
        QVERIFY(await([&] { return page_->values().contains(u"older/a"_s); }));
        QVERIFY(page_->click(u"Delete the retained values of this branch"_s));
        QVERIFY(page_->shows(u"002 retained values?"_s));
        page_->keepLooks(u"delete"_s);
        QVERIFY(page_->click(u"Delete"_s) && page_->shows(u"002 retained values deleted."_s));
        page_->awaitValues({{u"older/a"_s, u"stays"_s}});
        QVERIFY(page_->ask("GET", u"/retained?filter=old/#"_s).value(u"messages").toArray().isEmpty());
    }
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestTopicsPage)
#include "tst_topics_page.moc"
