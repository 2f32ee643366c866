// SPDX-License-Identifier: GPL-3.0-or-later
//
// A stored message is opened, put into the form and sent again: it is the same message, and neither its size
// nor its script disturbs the window. With DSMSG_PICTURES set to a folder, pictures are left there.
#include <QAccessible>
#include <QClipboard>
#include <QTest>
#include <QTextLayout>
#include <optional>

#include "app/monitor/publish/CurlSend.h"
#include "app/monitor/publish/FormFields.h"
#include "qml/Ui/Format.h"
#include "tests/monitor/window/GuiThreadMeter.h"
#include "tests/monitor/window/WindowTest.h"

namespace dsmsg::test {

class TestSendingAgain : public QObject, protected WindowFixture
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        warnings_.emplace();
        QAccessible::setActive(true);
        QVERIFY(openWindow(QSize(1440, 900)));
        QVERIFY(QTest::qWaitForWindowActive(&window_->window()));
        QVERIFY(startEmbedded(*window_, 1));
        client::Client::Options options;
        options.endpoints = window_->session().embedded()->urls();
        client_ = std::make_unique<client::Client>(options);
        window_->goTo(QStringLiteral("publish"));
        QVERIFY(window_->settle());
    }

    void cleanupTestCase()
    {
        client_.reset();
        closeWindow();
    }

    void everyFieldComesAlong()
    {
        client::Draft draft;
        draft.sender = QStringLiteral("علي");
        draft.recipient = QStringLiteral("שלום");
        draft.payload = R"({"subject":"order {{n}} of {{now}}","id":12345678901234567890})";
        draft.key = QStringLiteral("customer-7");
        draft.group = QStringLiteral("shop");
        draft.idSpace = QStringLiteral("team");
        draft.priority = 5;
        draft.ttl = 3600;
        draft.headers = {{QStringLiteral("trace"), QStringLiteral("{{1}}")},
                         {QStringLiteral("via"), QStringLiteral("a")}};
        QVERIFY(openAgain(draft));
        QVERIFY(screen().shows(draft.key));
        QCOMPARE(monitor::sendBody(sendForm()), monitor::sendBody(draft));
        keep(QStringLiteral("again"));
        screen().control(QStringLiteral("Options"))->forceActiveFocus();
        screen().press(Qt::Key_Space);
        keep(QStringLiteral("options"));
        screen().press(Qt::Key_Space);
    }

    void largePayloadsAreSentWhole_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::newRow("no space") << '"' + QByteArray(1'048'000, 'x') + '"';
        QTest::newRow("lines") << '[' + QByteArray("{\"a\": 1},\n").repeated(100'000) + "0]";
        QTest::newRow("right to left") << client::jsonString(QStringLiteral("مرحبا").repeated(100'000));
    }
    void largePayloadsAreSentWhole()
    {
        QFETCH(QByteArray, payload);
        client::Draft draft;
        draft.recipient = QStringLiteral("bob");
        draft.payload = payload;
        meter().measure(window_->window());
        QVERIFY(openAgain(draft));
        QVERIFY(screen().shows(QStringLiteral("Too large to edit here")));
        QVERIFY(sendForm().payload == payload);
        QVERIFY2(stayedLive(), qPrintable(meter().summary()));
        keep(QStringLiteral("large"));
    }

    void aLargePasteIsKeptWhole()
    {
        window_->deselect();
        QVERIFY(await([this] { return screen().control(QStringLiteral("Publish again")) == nullptr; }));
        form().clear();
        form().setRecipient(QStringLiteral("bob"));
        QGuiApplication::clipboard()->setText(large());
        screen().control(QStringLiteral("Payload"))->forceActiveFocus();
        screen().type(QStringLiteral("ab"));
        screen().press(Qt::Key_Left);
        meter().measure(window_->window());
        screen().press(Qt::Key_V, Qt::ControlModifier);
        QCOMPARE(form().text().size(), large().size() + 2);
        QVERIFY(sendForm().payload == "\"a" + large().toLatin1() + "b\"");
        screen().control(QStringLiteral("To"))->forceActiveFocus();
        screen().press(Qt::Key_V, Qt::ControlModifier);
        QVERIFY(shows(QStringLiteral("The rest is cut off.")));
        QVERIFY2(stayedLive(), qPrintable(meter().summary()));

        screen().control(QStringLiteral("Remove the text"))->forceActiveFocus();
        screen().press(Qt::Key_Space);
        QCOMPARE(form().text(), QString());
        form().clear();
    }

    void noticesAndQuestionsTakeAnyText()
    {
        meter().measure(window_->window());
        // From the event loop, where the meter sees it.
        QMetaObject::invokeMethod(
            this,
            [this] {
                const QVariantMap question{{QStringLiteral("title"), large()},
                                           {QStringLiteral("text"), large()},
                                           {QStringLiteral("curl"), large()}};
                QMetaObject::invokeMethod(&window_->shell(), "noticeWanted", Q_ARG(QString, large()),
                                          Q_ARG(QString, {}));
                QMetaObject::invokeMethod(&window_->shell(), "confirmationWanted", Q_ARG(QVariant, question));
            },
            Qt::QueuedConnection);
        QVERIFY(await([this] { return screen().control(QStringLiteral("Continue")) != nullptr; }));
        QVERIFY2(stayedLive(), qPrintable(meter().summary()));
        screen().press(Qt::Key_Escape);
    }

    void anArrowPointsAtTheRecipient_data()
    {
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("to");
        QTest::newRow("both from right to left") << QStringLiteral("علي") << QStringLiteral("שלום");
        QTest::newRow("the sender") << QStringLiteral("علي") << QStringLiteral("7");
        QTest::newRow("an override") << QStringLiteral("a") + QChar(0x202E) << QStringLiteral("b");
        QTest::newRow("the end of an isolate")
            << QChar(0x2069) + QStringLiteral("علي") << QStringLiteral("שלום");
    }
    void anArrowPointsAtTheRecipient()
    {
        QFETCH(QString, from);
        QFETCH(QString, to);
        const QString route = ui::Format::route(from, to);
        QTextLayout layout(route);
        layout.beginLayout();
        const QTextLine line = layout.createLine();
        layout.endLayout();
        const auto place = [&](QChar letter) { return line.cursorToX(int(route.lastIndexOf(letter))); };
        QVERIFY(place(*std::ranges::find_if(std::as_const(from), [](QChar c) { return c.isLetter(); })) <
                place(u'→'));
        QVERIFY(place(u'→') < place(to.back()));
    }

private:
    static QString large() { return {1'000'000, QLatin1Char('x')}; }
    static MeteredApplication& meter() { return MeteredApplication::instance(); }
    monitor::MessageForm& form() { return *window_->session().publisher()->form(); }

    /// The aim is 50 ms. The bound leaves room for slow machines; a text that reaches a layout takes seconds.
    bool stayedLive()
    {
        window_->settle();
        meter().stopMeasuring();
        std::printf("%s: %s\n", QTest::currentTestFunction(), qPrintable(meter().summary()));
        return meter().longest().cpuMs < 250;
    }

    /// Stores the message, opens its details, and puts it into the form from there.
    bool openAgain(const client::Draft& draft)
    {
        std::optional<client::SendResult> result;
        client_->send(draft, [&result](const client::SendResult& one) { result = one; });
        if (!await([&result] { return result.has_value(); }) || !result->isStored())
            return false;
        form().clear();
        QMetaObject::invokeMethod(
            this,
            [this, seq = double(result->seq)] {
                window_->select(QStringLiteral("message"), QVariantMap{{QStringLiteral("seq"), seq}});
            },
            Qt::QueuedConnection);
        const QString again = QStringLiteral("Publish again");
        if (!await([&] {
                return screen().shows(QStringLiteral("#%1").arg(result->seq)) && screen().control(again);
            }))
            return false;
        screen().control(again)->forceActiveFocus();
        screen().press(Qt::Key_Space);
        return await([this] { return !form().text().isEmpty(); }) && window_->settle();
    }

    /// Sends the form, and returns what the cluster has stored.
    client::Draft sendForm()
    {
        screen().press(Qt::Key_Return, Qt::ControlModifier);
        if (!await([this] { return form().receipt()->state() == monitor::Receipt::Done; }))
            return {};
        client::MessagesQuery newest;
        newest.before = 1'000'000;
        newest.limit = 1;
        std::optional<client::Message> stored;
        client_->messages(newest, [&stored](const Result<client::Page>& page) {
            stored = page ? page->messages.value(0) : client::Message();
        });
        const bool isNew =
            await([&stored] { return stored.has_value(); }) && stored->msgId == form().receipt()->msgId();
        return isNew ? monitor::draftOf(*stored) : client::Draft();
    }

    std::unique_ptr<client::Client> client_;
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestSendingAgain)
#include "tst_sending_again.moc"
