// SPDX-License-Identifier: GPL-3.0-or-later
//
// The address rule and the meaning of answers, as pure functions. Nothing is dialled.
#include <QTest>

#include "app/bridge/webhook/AddressRule.h"
#include "app/bridge/webhook/Reply.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::bridge;
using namespace std::chrono_literals;
using Do = client::QueueResult::Do;

class TestSenderRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyPublicAddressesAreAllowed()
    {
        for (const char* text :
             {"0.0.0.0",      "0.1.2.3",        "10.255.255.255",  "100.64.0.0",        "100.127.255.255",
              "127.9.9.9",    "169.254.0.1",    "172.16.0.0",      "172.31.255.255",    "192.0.0.1",
              "192.168.0.1",  "198.19.0.1",     "224.0.0.1",       "255.255.255.255",   "::",
              "::1",          "::10.0.0.1",     "::ffff:10.0.0.1", "::ffff:0:10.0.0.1", "64:ff9b::127.0.0.1",
              "64:ff9b:1::1", "2002:c0a8:1::1", "2001::1",         "2001:db8::1",       "fd00::1",
              "fe80::1%lo",   "fec0::1",        "ff02::1"})
            QVERIFY2(!address(text).isNull() && !AddressRule().allows(address(text)), text);
        for (const char* text : {"1.0.0.0", "11.0.0.0", "100.63.255.255", "100.128.0.0", "172.15.255.255",
                                 "172.32.0.0", "223.255.255.255", "::ffff:11.0.0.1", "64:ff9b::11.0.0.1",
                                 "2002:b00:1::1", "2001:200::1", "2a00::1"})
            QVERIFY2(AddressRule().allows(address(text)), text);
        QVERIFY(!AddressRule().allows({}));
    }

    void namedNetworksAreAllowedToo()
    {
        const auto rule = AddressRule::allowing(QStringLiteral("10.1.0.0/16 127.0.0.1 fd00::/8").split(u' '));
        for (const char* text : {"10.1.255.255", "::ffff:10.1.0.1", "127.0.0.1", "fd12::1", "11.0.0.1"})
            QVERIFY2(rule->allows(address(text)), text);
        for (const char* text : {"10.2.0.0", "127.0.0.2", "::1", "fc00::1"})
            QVERIFY2(!rule->allows(address(text)), text);
        for (const char* text : {"10", "10.1/16", "10.0.0.0/33", "10.0.0.0/", "10.0.0.1:80", "::/129", "all"})
            QVERIFY2(!AddressRule::allowing({QLatin1String(text)}), text);
    }

    void eachStatusHasItsResult()
    {
        for (int status = 200; status <= 999; ++status) {
            const auto result = judged({status});
            QCOMPARE(result.what, status < 300 ? Do::Done : status == 410 ? Do::Dead : Do::Retry);
            QCOMPARE(result.answer->pause == 1s, QList({429, 502, 503, 504}).contains(status));
        }
        QVERIFY(judged({.failure = Reply::Failure::NoConnection}).answer->pause == 1s);
        QVERIFY(!judged({.failure = Reply::Failure::Timeout}).answer->pause);
    }

    void retryAfterIsSecondsOrADate()
    {
        for (const char* text : {"90", "Sun, 09 Sep 2001 01:48:10 GMT", "Sunday, 09-Sep-01 01:48:10 GMT",
                                 "Sun Sep  9 01:48:10 2001"}) {
            const auto result = judged({503, {}, text});
            QVERIFY2(result.answer->retryAfter == 90s && result.answer->pause == 90s && !result.after, text);
        }
        for (const char* text : {"", "0", "-1", "nan", "soon", "Sat, 08 Sep 2001 00:00:00 GMT"})
            QVERIFY2(!judged({503, {}, text}).answer->retryAfter, text);
        QVERIFY(judged({503, {}, "99999999999999999999999"}).answer->retryAfter == 24h);
        const auto skewed =
            judged({500, {}, "Sat, 08 Sep 2001 00:00:07 GMT", "Sat, 08 Sep 2001 00:00:00 GMT"});
        QVERIFY(skewed.answer->retryAfter == 7s && !skewed.answer->pause);
    }

    void aBodyOfAnyBytesFitsTheCluster()
    {
        QCOMPARE(judged({200, QByteArray(512, '\xff')}).answer->body.toUtf8().size(), 510);
    }

private:
    static QHostAddress address(const char* text) { return QHostAddress(QLatin1String(text)); }
    static client::QueueResult judged(const Reply& reply)
    {
        return resultOf(reply, QStringLiteral("shop.test"), UnixTime(1'000'000'000s));
    }
};

DSMSG_SUITE(TestSenderRules)
#include "tst_sender_rules.moc"
