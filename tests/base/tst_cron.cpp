// SPDX-License-Identifier: GPL-3.0-or-later
//
// Cron against ticks that are listed explicitly, and against a model that watches a clock step by step.
#include <QDateTime>
#include <QTest>
#include <QTimeZone>

#include <algorithm>
#include <array>
#include <future>
#include <set>
#include <vector>

#include "core/base/Cron.h"
#include "core/base/Random.h"
#include "tests/support/Suite.h"

using namespace dsmsg;

namespace {

UnixTime atSecond(std::int64_t second)
{
    return UnixTime(std::chrono::seconds(second));
}

/// `text` is a time of ISO 8601 with an offset.
UnixTime atIso(const QByteArray& text)
{
    const QDateTime time = QDateTime::fromString(QString::fromLatin1(text), Qt::ISODate);
    DSMSG_ASSERT(time.isValid(), "a time of the test is misspelt");
    return atSecond(time.toSecsSinceEpoch());
}

QDateTime utcAt(std::int64_t second)
{
    return QDateTime::fromSecsSinceEpoch(second, Qt::UTC);
}

QString shownTick(std::optional<UnixTime> tick)
{
    return tick ? utcAt(tick->time_since_epoch().count() / 1'000'000).toString(Qt::ISODate) : QString();
}

/// A field as its text and its values.
struct DrawnField
{
    std::string text;
    std::set<int> values;
};

DrawnField drawField(Random& random, int min, int max, std::uint64_t starPercent)
{
    DrawnField field;
    const auto add = [&](int first, int last, int step) {
        for (int value = first; value <= last; value += step)
            field.values.insert(value);
    };
    if (random.chance(starPercent, 100)) {
        add(min, max, 1);
        field.text = "*";
        return field;
    }
    do {
        const auto first = static_cast<int>(random.chance(1, 2) ? min : random.between(min, max + 1));
        const auto last = static_cast<int>(random.between(first, max + 1));
        const auto step = static_cast<int>(random.between(1, max + 1));
        add(first, last, step);
        field.text += (field.text.empty() ? "" : ",") + std::to_string(first) + '-' + std::to_string(last) +
                      '/' + std::to_string(step);
    } while (random.chance(2, 3));
    return field;
}

struct CronModel
{
    DrawnField second, minute, hour, day, month, weekday;

    std::string text() const
    {
        return second.text + ' ' + minute.text + ' ' + hour.text + ' ' + day.text + ' ' + month.text + ' ' +
               weekday.text;
    }

    bool matches(std::int64_t localMinute) const
    {
        const QDateTime at = utcAt(localMinute);
        const bool ofMonth = day.values.contains(at.date().day());
        const bool ofWeek = weekday.values.contains(at.date().dayOfWeek() % 7);
        return minute.values.contains(at.time().minute()) && hour.values.contains(at.time().hour()) &&
               month.values.contains(at.date().month()) &&
               (day.text == "*" || weekday.text == "*" ? ofMonth && ofWeek : ofMonth || ofWeek);
    }

    /// The ticks in [begin, end), which are whole minutes.
    std::set<UnixTime> ticks(const QTimeZone& zone, std::int64_t begin, std::int64_t end) const
    {
        std::set<UnixTime> all;
        const bool realTime = hour.values.size() == 24;
        std::int64_t unseen = begin + zone.offsetFromUtc(utcAt(begin));
        for (std::int64_t now = begin; now < end; now += 60) {
            const std::int64_t local = now + zone.offsetFromUtc(utcAt(now));
            for (; unseen < local; unseen += 60)
                if (!realTime && matches(unseen))
                    all.insert(atSecond(now));
            if ((realTime || local == unseen) && matches(local))
                for (const int value : second.values)
                    all.insert(atSecond(now + value));
            unseen = std::max(unseen, local + 60);
        }
        return all;
    }
};

} // namespace

class TestCron : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void ticksFollowEachOther_data()
    {
        QTest::addColumn<QByteArray>("expression");
        QTest::addColumn<QByteArray>("zone");
        QTest::addColumn<QByteArray>("times"); // the start, then the ticks
        const auto row = [](const char* name, const char* expression, const char* zone, const char* times) {
            QTest::newRow(name) << QByteArray(expression) << QByteArray(zone) << QByteArray(times);
        };
        row("seconds", "5/30 * * * * *", "UTC",
            "2025-01-01T00:00:05Z 2025-01-01T00:00:35Z 2025-01-01T00:01:05Z");
        row("last day", "0 0 15,L * *", "UTC", "2024-02-15T00:00Z 2024-02-29T00:00Z 2024-03-15T00:00Z");
        row("first Monday", "0 0 * * 1#1", "UTC", "2025-01-06T00:00Z 2025-02-03T00:00Z 2025-03-03T00:00Z");
        row("fifth Monday", "0 0 * * MON#5", "UTC", "2025-01-01T00:00Z 2025-03-31T00:00Z 2025-06-30T00:00Z");
        row("last Friday", "0 0 * * 5L", "UTC", "2025-01-01T00:00Z 2025-01-31T00:00Z 2025-02-28T00:00Z");
        row("29 February", "0 0 29 2 *", "UTC", "2092-03-01T00:00Z 2096-02-29T00:00Z 2104-02-29T00:00Z");
        row("29 February on a Sunday", "0 0 29 2 */7", "Europe/Berlin",
            "2088-03-01T00:00Z 2128-02-29T00:00+01");
        row("either day", "0 0 13 * FRI", "UTC", "2025-01-04T00:00Z 2025-01-10T00:00Z 2025-01-13T00:00Z");
        row("weekday alone can match", "0 0 30 2 MON", "UTC", "2025-01-01T00:00Z 2025-02-03T00:00Z");
        row("both days after a star", "0 0 */2 * MON", "UTC",
            "2025-01-01T00:00Z 2025-01-13T00:00Z 2025-01-27T00:00Z");
        row("before 1970", "@daily", "UTC", "1969-12-30T12:00Z 1969-12-31T00:00Z 1970-01-01T00:00Z");
        row("alias of a zone", "@daily", "Asia/Calcutta", "2025-01-01T00:00Z 2025-01-02T00:00+05:30");
        row("fixed offset", "@daily", "Etc/GMT+5", "2025-01-01T00:00Z 2025-01-01T00:00-05");

        row("skipped", "30 2 * * *", "Europe/Berlin",
            "2025-03-29T02:30+01 2025-03-30T03:00+02 2025-03-31T02:30+02");
        row("several skipped", "*/20 2,3 * * *", "Europe/Berlin",
            "2025-03-30T01:00+01 2025-03-30T03:00+02 2025-03-30T03:20+02");
        row("repeated", "30 1 * * *", "America/New_York",
            "2025-11-02T00:00-04 2025-11-02T01:30-04 2025-11-03T01:30-05");
        row("start in the repeated hour", "30 1 * * *", "America/New_York",
            "2025-11-02T01:10-05 2025-11-03T01:30-05");
        row("all hours, repeated", "30 0-23 * * *", "Europe/Berlin",
            "2025-10-26T02:00+02 2025-10-26T02:30+02 2025-10-26T02:30+01 2025-10-26T03:30+01");
        row("all hours, skipped", "30 * * * *", "Europe/Berlin", "2025-03-30T01:30+01 2025-03-30T03:30+02");
        row("half an hour skipped", "15 2 * * *", "Australia/Lord_Howe",
            "2025-10-05T00:00+10:30 2025-10-05T02:30+11 2025-10-06T02:15+11");
        row("half an hour repeated", "45 1 * * *", "Australia/Lord_Howe",
            "2025-04-06T00:00+11 2025-04-06T01:45+11 2025-04-07T01:45+10:30");
        row("midnight skipped", "@daily", "America/Santiago",
            "2025-09-06T00:00-04 2025-09-07T01:00-03 2025-09-08T00:00-03");
        row("midnight repeated", "@daily", "America/Havana",
            "2025-11-01T00:00-04 2025-11-02T00:00-04 2025-11-03T00:00-05");
        row("day skipped", "0 12 * * *", "Pacific/Apia",
            "2011-12-29T12:00-10 2011-12-31T00:00+14 2011-12-31T12:00+14");
        row("all hours, day skipped", "0 * 30 12 *", "Pacific/Apia", "2011-12-01T00:00Z 2012-12-30T00:00+14");
        row("skipped after 2037", "30 2 * * *", "Europe/Berlin",
            "2040-03-24T02:30+01 2040-03-25T03:00+02 2040-03-26T02:30+02");
        row("midnight after 2037", "@daily", "America/Santiago", "2040-09-01T00:00-04 2040-09-02T01:00-03");

        // Cases that other cron libraries have got wrong.
        row("cronie 218: the short day counts", "0 12 * * 0", "Europe/Berlin",
            "2022-03-24T12:00+01 2022-03-27T12:00+02");
        row("croncpp 8: not the start again", "0 30 14 * * *", "Europe/Vilnius",
            "2020-03-28T14:30+02 2020-03-29T14:30+03");
        row("node-cron 638: weekly in the gap", "30 2 * * 0", "Europe/Amsterdam",
            "2023-03-25T00:00Z 2023-03-26T03:00+02 2023-04-02T02:30+02");
        row("croner 343: no pause", "* * * * * *", "Europe/Vienna",
            "2025-10-26T02:59:59+02 2025-10-26T02:00:00+01 2025-10-26T02:00:01+01");
        row("croniter 48: no extra tick", "0 8 * * 1", "Europe/Amsterdam",
            "2017-10-23T08:00+02 2017-10-30T08:00+01 2017-11-06T08:00+01");
        row("croniter 87: not an hour early", "0 0 * * *", "America/Sao_Paulo",
            "2018-02-17T00:05-02 2018-02-18T00:00-03");
        row("robfig 157: no month is lost", "0 9 10 * *", "America/Sao_Paulo",
            "2018-10-17T12:00Z 2018-11-10T09:00-02");
    }
    void ticksFollowEachOther()
    {
        QFETCH(QByteArray, expression);
        QFETCH(QByteArray, zone);
        QFETCH(QByteArray, times);
        const Result<Cron> cron = Cron::parse(expression.toStdString(), zone.toStdString());
        QVERIFY2(cron, cron ? "" : cron.error().text.c_str());
        const QByteArrayList list = times.split(' ');
        for (qsizetype i = 1; i < list.size(); ++i) {
            const UnixTime tick = atIso(list[i]);
            QCOMPARE(shownTick(cron->after(atIso(list[i - 1]))), shownTick(tick));
            QCOMPARE(shownTick(cron->after(tick - Duration(1))), shownTick(tick));
        }
    }

    void spellingsMeanTheSame()
    {
        for (const auto& [spelt, plain] : {std::pair{"@yearly", "0 0 1 1 *"},
                                           {"@annually", "0 0 1 1 *"},
                                           {"@monthly", "0 0 1 * *"},
                                           {"@weekly", "0 0 * * 7"},
                                           {" @Daily\t", "0 0 * * *"},
                                           {"@midnight", "0 0 0 * * *"},
                                           {"@hourly", "0 * * * *"},
                                           {"\t5/15  01 \t* * * ", "5,20,35,50 1 * * *"},
                                           {"0 0 ? jAn-Mar,DECEMBER Monday", "0 0 * 1,2,3,12 1"},
                                           {"0 0 3 * ?", "0 0 3 * *"},
                                           {"0 0 * * fri-SUN", "0 0 * * 0,5,6"},
                                           {"0 0 * * 5-7", "0 0 * * 0,5,6"},
                                           {"0 0 * * 1/2", "0 0 * * 1,3,5"},
                                           {"*/60 1-9/4 * */5 *", "0 1,5,9 * 1,6,11 *"}}) {
            const Cron one = Cron::parse(spelt, "UTC").value();
            const Cron other = Cron::parse(plain, "UTC").value();
            UnixTime time = atSecond(0);
            for (int i = 0; i < 200; ++i, time = *other.after(time))
                QVERIFY2(one.after(time) == other.after(time), spelt);
        }
    }

    void anErrorNamesTheField()
    {
        for (const auto& [expression, words] : {std::pair{"", "5 fields"},
                                                {"* * * *", "5 fields"},
                                                {"* * * * * * *", "5 fields"},
                                                {"@reboot", "@daily"},
                                                {"60 * * * * *", "second field"},
                                                {"0 24 * * *", "hour field"},
                                                {"0 0 0 * *", "day of month field"},
                                                {"0 0 L-1 * *", "day of month field"},
                                                {"0 0 * 13 *", "month field"},
                                                {"0 0 * * 8", "weekday field"},
                                                {"0 0 * * MON#6", "\"MON#6\""},
                                                {"0 0 30 2 *", "never fires"},
                                                {"0 0 31 4,6 */2", "never fires"},
                                                {"\x1b[2J * * * *", "\"?[2J\""}}) {
            const Result<Cron> cron = Cron::parse(expression, "UTC");
            QVERIFY2(!cron && cron.error().kind == Error::Kind::Invalid, expression);
            QVERIFY2(cron.error().text.find(words) != std::string::npos, cron.error().text.c_str());
        }
        for (const char* minute : {"60", "-1", "+1", "1-", "1,", ",", "5-1", "1-2-3", "*-5", "*/0", "*/90",
                                   "*/", "/5", "*/2/2", "1.5", "L", "jan", "4294967297"}) {
            const Result<Cron> cron = Cron::parse(std::string(minute) + " * * * *", "UTC");
            QVERIFY2(!cron && cron.error().text.starts_with("The minute field"), minute);
        }
    }

    void onlyIanaZonesAreTaken()
    {
        using namespace std::string_literals;
        for (const std::string& zone :
             {""s, "Mars/Olympus"s, "Europe"s, "europe/berlin"s, "localtime"s, "UTC+01:00"s, "right/UTC"s,
              "Europe/../UTC"s, "CET-1CEST,M3.5.0,M10.5.0/3"s, "GMT+1"s, "Europe/Berlin\0x"s,
              std::string(5000, 'A')}) {
            const Result<Cron> cron = Cron::parse("@daily", zone);
            QVERIFY2(!cron, zone.c_str());
            QVERIFY(cron.error().text.starts_with("The timezone") && cron.error().text.size() < 300);
        }
    }

    void ticksLieInTheYears1To9999()
    {
        const Duration far(std::int64_t{1} << 61);
        for (const char* zone : {"UTC", "America/New_York", "Pacific/Apia"}) {
            const Cron cron = Cron::parse("* * * * * *", zone).value();
            QVERIFY(cron.after(UnixTime(-far)) == atIso("0001-01-01T00:00Z"));
            QVERIFY(cron.after(atIso("9999-12-31T23:59:58Z")) == atIso("9999-12-31T23:59:59Z"));
            QVERIFY(!cron.after(atIso("9999-12-31T23:59:59Z")));
            QVERIFY(!cron.after(UnixTime(far)));
            QVERIFY(!Cron::parse("0 0 29 2 *", zone)->after(atIso("9996-03-02T00:00Z")));
        }
    }

    void threadsGetTheSameTicks()
    {
        const auto thousandth = [] {
            UnixTime time = atIso("2037-01-01T00:00+01");
            for (int i = 0; i < 1000; ++i)
                time = *Cron::parse("@daily", "Europe/Berlin")->after(time);
            return time;
        };
        std::array<std::future<UnixTime>, 4> results;
        for (auto& result : results)
            result = std::async(std::launch::async, thousandth);
        for (auto& result : results)
            QCOMPARE(shownTick(result.get()), shownTick(atIso("2039-09-28T00:00+02")));
    }

    void everyStartAgreesWithTheModel()
    {
        constexpr std::int64_t day = 86'400;
        Random random(1);
        std::size_t compared = 0;
        for (const char* name : {"Europe/Berlin", "America/New_York", "Australia/Lord_Howe",
                                 "America/Santiago", "America/Havana", "Pacific/Apia"}) {
            const QTimeZone zone(name);
            for (const char* from : {"2011-01-01T00:00Z", "2011-06-01T00:00Z", "2011-12-01T00:00Z",
                                     "2041-01-01T00:00Z", "2041-06-01T00:00Z"}) {
                const QDateTime next =
                    zone.nextTransition(QDateTime::fromString(QLatin1String(from), Qt::ISODate)).atUtc;
                if (!next.isValid())
                    continue;
                const std::int64_t change = next.toSecsSinceEpoch();
                for (int round = 0; round < 6; ++round) {
                    const CronModel model{drawField(random, 0, 59, 2),  drawField(random, 0, 59, 20),
                                          drawField(random, 0, 23, 25), drawField(random, 1, 31, 70),
                                          drawField(random, 1, 12, 90), drawField(random, 0, 6, 70)};
                    const Cron cron = Cron::parse(model.text(), name).value();
                    const std::set<UnixTime> ticks = model.ticks(zone, change - day, change + day);
                    for (int i = 0; i < 200; ++i) {
                        const std::int64_t reach = std::array<std::int64_t, 3>{2, 7200, day}[random.below(3)];
                        const UnixTime start = atSecond(change) + Duration(random.between(-reach * 1'000'000,
                                                                                          reach * 1'000'000));
                        const auto expected = ticks.upper_bound(start);
                        const UnixTime found = cron.after(start).value();
                        compared += expected != ticks.end();
                        QVERIFY2(expected == ticks.end() ? found >= atSecond(change + day)
                                                         : found == *expected,
                                 (model.text() + " in " + name + " after " + shownTick(start).toStdString())
                                     .c_str());
                    }
                }
            }
        }
        QVERIFY(compared > 10'000);
    }
};

DSMSG_SUITE(TestCron)
#include "tst_cron.moc"
