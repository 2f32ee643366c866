// SPDX-License-Identifier: GPL-3.0-or-later
//
// What follows from the table of a record, and from a further row in it.
#include <QTest>

#include "core/messaging/Orders.h"
#include "core/messaging/compat/ArrayForms.h"
#include "core/messaging/records/Forms.h"
#include "tests/support/Suite.h"

namespace dsmsg::messaging {

namespace {

/// A record of release 1.0, to which 1.1 has added `depth`.
struct Sample
{
    std::string name;
    std::uint32_t width = 5;
    std::uint32_t depth = 0;

    static const Table table;
    bool operator==(const Sample&) const = default;
};

constexpr std::array sampleFields{
    Field{1, "name", member<&Sample::name>, forms::name, Use::Both, Release::V1_0},
    Field{2, "width", member<&Sample::width>, forms::countLimit, Use::Both, Release::V1_0},
    Field{3, "depth", member<&Sample::depth>, forms::countLimit, Use::Both, Release::V1_1}};
constexpr ArrayForm sampleArray{{2}};
const Table Sample::table{sampleFields, defaultsOf<Sample>, &sampleArray};

QByteArray hexOfRecord(RecordView record)
{
    CborWriter writer(64);
    writeRecord(writer, record);
    return QByteArray::fromStdString(writer.take()).toHex();
}

std::optional<Sample> sampleFrom(const char* hex)
{
    const std::string bytes = QByteArray::fromHex(hex).toStdString();
    CborReader reader(bytes);
    const auto sample = readRecord<Sample>(reader);
    return reader.finished() ? std::optional(sample) : std::nullopt;
}

} // namespace

class TestRecords : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void withoutALaterFieldItIsTheArrayOfRelease10()
    {
        const Sample sample{"a", 7};
        QCOMPARE(hexOfRecord(sample), "82616107");
        QCOMPARE(sampleFrom("82616107"), sample);
        QVERIFY(needOf(sample).release == Release::V1_0);
    }

    void withALaterFieldItIsAMapThatNeedsThatRelease()
    {
        const Sample sample{"a", 5, 9};
        QCOMPARE(hexOfRecord(sample), "a20161610309");
        QCOMPARE(sampleFrom("a20161610309"), sample);
        QVERIFY(needOf(sample).release == Release::V1_1);
        QCOMPARE(needOf(sample).field, "depth");
    }

    void anyOtherEncodingIsRefused_data()
    {
        QTest::addColumn<QByteArray>("hex");
        QTest::newRow("an unknown tag") << QByteArray("a2 0309 0401");
        QTest::newRow("tag 0") << QByteArray("a2 0001 0309");
        QTest::newRow("tags out of order") << QByteArray("a2 0309 016161");
        QTest::newRow("a tag twice") << QByteArray("a2 0309 0309");
        QTest::newRow("a default") << QByteArray("a2 0205 0309");
        QTest::newRow("a map where the array would do") << QByteArray("a1 0207");
        QTest::newRow("a later field in the array") << QByteArray("83 6161 07 09");
        QTest::newRow("a number beyond its type") << QByteArray("a1 03 1b0000000100000000");
    }

    void anyOtherEncodingIsRefused()
    {
        QFETCH(QByteArray, hex);
        QVERIFY(!sampleFrom(hex.constData()));
    }

    void aPatchChangesOnlyItsFieldsAndNeedsTheirRelease()
    {
        Patch<Sample> patch;
        patch.set(&Sample::width, 5);
        QVERIFY(patch.need().release == Release::V1_0);
        QCOMPARE(patch.appliedTo({"a", 7, 9}), (Sample{"a", 5, 9}));
        patch.set(&Sample::depth, 0);
        QVERIFY(patch.need().release == Release::V1_1);
        QCOMPARE(patch.appliedTo({"a", 7, 9}), (Sample{"a", 5, 0}));
    }

    void theTagsOfEachTableHaveNoGap()
    {
        for (const Table* table : {&QueueRule::table, &RetentionRule::table, &Token::table,
                                   &PreviousSecret::table, &Hook::table, &Schedule::table, &Bridge::table}) {
            FieldSet tags;
            for (const Field& field : table->fields)
                tags.set(field.tag);
            QCOMPARE(tags.to_ullong(), (2ULL << table->fields.size()) - 2);
        }
    }
};

} // namespace dsmsg::messaging

DSMSG_SUITE(dsmsg::messaging::TestRecords)
#include "tst_records.moc"
