// SPDX-License-Identifier: GPL-3.0-or-later
//
// Each value of a prepared statement reaches its own parameter, in every run.
#include <QTest>

#include "core/storage/sqlite/Database.h"
#include "tests/storage/StorageFixtures.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::storage;
using namespace dsmsg::storage::testing;

class TestStatement : public QObject
{
    Q_OBJECT

    Place place_;
    std::unique_ptr<Database> database_;

private Q_SLOTS:
    void initTestCase()
    {
        place_.open();
        database_ = Database::open(place_.file("notes.db"), {}).value();
    }

    void moreThanTenValuesKeepTheirPlaces()
    {
        Statement select(*database_, QLatin1String("SELECT ?,?,?,?,?,?,?,?,?,?,?,?"));
        for (const int n : {0, 100}) {
            const Finisher finisher(select);
            const auto row = select.first(n, n + 1, n + 2, n + 3, n + 4, n + 5, n + 6, n + 7, n + 8, n + 9,
                                          n + 10, n + 11);
            QVERIFY(row.value());
            for (int column = 0; column < 12; ++column)
                QCOMPARE(select.integer(column), n + column);
        }
    }

    void aStatementThatCouldNotBePreparedRunsLater()
    {
        const QByteArray text = "why? :p1";
        Statement insert(*database_, QLatin1String("INSERT INTO note VALUES (?, ?)"));
        QVERIFY(!insert.run(text, 7).ok());
        QVERIFY(database_->execute(QStringLiteral("CREATE TABLE note (text, id)")).ok());
        QVERIFY(insert.run(text, 7).ok());

        Statement select(*database_, QLatin1String("SELECT text FROM note WHERE id = ?"));
        QVERIFY(select.first(7).value());
        QCOMPARE(select.bytes(0), text);
    }
};

DSMSG_SUITE(TestStatement)
#include "tst_statement.moc"
