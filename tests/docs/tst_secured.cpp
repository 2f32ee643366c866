// SPDX-License-Identifier: GPL-3.0-or-later
//
// The ten commands of docs/SECURITY.md as a new user types them: in an empty folder, one after the other.
#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>

#include "tests/docs/Examples.h"
#include "tests/support/Paths.h"
#include "tests/support/Suite.h"
#include "tests/support/process/FreePort.h"
#include "tests/support/process/ProcessCluster.h"

using namespace dsmsg::test;

class TestSecured : public QObject
{
    Q_OBJECT

    /// Other ports than those of a cluster that runs on this machine.
    static QStringList commands()
    {
        QFile file(sourcePath("docs/SECURITY.md"));
        if (!file.open(QIODevice::ReadOnly))
            return {};
        QString page = QString::fromUtf8(file.readAll()).section(QStringLiteral("## Ten commands"), 1, 1);
        page.remove(QStringLiteral("\\\n"));
        // As whole numbers: a free port may be 18002.
        for (const char* port : {"\\b8001\\b", "\\b8002\\b", "\\b8003\\b"})
            page.replace(QRegularExpression(QLatin1String(port)), QString::number(freePort()));
        QStringList found;
        for (const QString& line : page.section(QStringLiteral("\n## "), 0, 0).split(QLatin1Char('\n'))) {
            if (line.startsWith(QLatin1String("    ")))
                found << line.trimmed();
        }
        return found;
    }

private Q_SLOTS:
    void tenCommandsSecureACluster()
    {
        const QStringList typed = commands();
        QCOMPARE(typed.size(), 10);
        const QTemporaryDir folder;
        QFile script(folder.filePath(QStringLiteral("commands")));
        QVERIFY(script.open(QIODevice::WriteOnly));
        script.write(typed.join(QLatin1Char('\n')).toUtf8());
        script.close();
        const QStringList told =
            shellOutput(
                sourcePath("tests/docs/secured.sh %1 2>%2/errors").arg(script.fileName(), folder.path()))
                .trimmed()
                .split(QLatin1Char('\n'));
        QFile errors(folder.filePath(QStringLiteral("errors")));
        QVERIFY(errors.open(QIODevice::ReadOnly));
        const QStringList expected{QStringLiteral("401"), QStringLiteral("200"), QStringLiteral("403"),
                                   QStringLiteral("takes TLS only"), QStringLiteral("Verify return code: 0")};
        QVERIFY2(told.mid(told.size() - expected.size()) == expected,
                 qPrintable(told.join(QLatin1Char('\n')) + QString::fromUtf8(errors.readAll())));
    }
};

DSMSG_SUITE(TestSecured)
#include "tst_secured.moc"
