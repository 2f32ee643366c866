// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node's knowledge of the time survives a restart, and a damaged note is ignored.
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include "core/node/TimeNote.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::node;
using namespace std::chrono_literals;

class TestTimeNote : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whatWasWrittenIsRead()
    {
        const QTemporaryDir place;
        const auto directory = storage::DataDirectory::open(place.path(), "n1").value();
        QVERIFY(!readTimeNote(*directory));
        const timesync::ProvenTime::Note note{UnixTime(1'700'000'000s), Instant(90s), 5min, true};
        QVERIFY(writeTimeNote(*directory, note).ok());
        const auto read = readTimeNote(*directory);
        QVERIFY(read && read->note == note);
        QCOMPARE(read->sameBoot, QFile::exists(QStringLiteral("/proc/sys/kernel/random/boot_id")));
    }

    void aDamagedNoteIsNone()
    {
        const QTemporaryDir place;
        const auto directory = storage::DataDirectory::open(place.path(), "n1").value();
        QVERIFY(writeTimeNote(*directory, {UnixTime(1'700'000'000s), Instant(90s)}).ok());
        QVERIFY(readTimeNote(*directory).has_value());
        QFile file(place.path() + QStringLiteral("/time"));
        QVERIFY(file.open(QIODevice::ReadWrite));
        QVERIFY(file.putChar('9'));
        file.close();
        QVERIFY(!readTimeNote(*directory));
    }
};

DSMSG_SUITE(TestTimeNote)
#include "tst_time_note.moc"
