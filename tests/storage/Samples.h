// SPDX-License-Identifier: GPL-3.0-or-later
//
// The files in samples/, which earlier versions have written.
#pragma once

#include <QFile>
#include <QRegularExpression>
#include <QTest>

#include "core/base/Releases.h"
#include "core/storage/sqlite/Database.h"
#include "core/storage/sqlite/Migrations.h"
#include "tests/support/Paths.h"

namespace dsmsg::test {

inline QByteArray sample(const char* name)
{
    QFile file(sourcePath("tests/storage/samples/") + QLatin1String(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Turns a new database into the sample, whose statements begin at the layout of release 0.1.
inline void loadSample(const QString& path, const char* name)
{
    const bool isLog = path.endsWith(u"raft.db");
    const Formats& first = formatsOf(Release::V0_1);
    QStringList statements;
    for (const storage::Migration& step : isLog ? storage::raftMigrations() : storage::stateMigrations()) {
        auto tables =
            QRegularExpression(QStringLiteral("CREATE TABLE (\\w+)")).globalMatch(QString(step.sql));
        while (step.version > (isLog ? first.log : first.state) && tables.hasNext())
            statements.append(QLatin1String("DROP TABLE IF EXISTS ") + tables.next().captured(1));
    }
    const auto database = storage::Database::open(path, {}).value();
    for (const QString& sql : statements + QString::fromLatin1(sample(name).trimmed()).split(u'\n'))
        QVERIFY2(database->execute(sql).ok(), qPrintable(sql));
}

} // namespace dsmsg::test
