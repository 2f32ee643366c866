// SPDX-License-Identifier: GPL-3.0-or-later
//
// The three ways to the client library in docs/CLIENT.md, followed word for word in an empty folder: each
// ends with the page's first program, which sends a message to three nodes. The folder's root stands for that
// of the machine, and a repository with nothing but the library's folder for the one at example.org.
#include <QDir>
#include <QFile>
#include <QTemporaryDir>

#include "tests/cluster/RunProgram.h"
#include "tests/support/Files.h"
#include "tests/support/Paths.h"
#include "tests/support/Suite.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

namespace {

bool writeText(const QString& path, const QString& text)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(text.toUtf8()) > 0;
}

/// The first block of that language after a heading.
QString shown(const char* heading, const char* language)
{
    static const QString page = readText(sourcePath("docs/CLIENT.md"));
    return page.section(QLatin1Char('\n') + QLatin1String(heading) + QLatin1Char('\n'), 1)
        .section(QStringLiteral("\n```") + QLatin1String(language) + QLatin1Char('\n'), 1)
        .section(QStringLiteral("\n```\n"), 0, 0);
}

} // namespace

class TestClientManual : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        shell(QStringLiteral("mkdir -p origin my-program && cp -r %1/CMakeLists.txt %1/core origin\n"
                             "cd origin && git init -q -b main && git add . && "
                             "git -c user.name=test -c user.email=test@localhost commit -qm all")
                  .arg(sourcePath("")));
        QVERIFY(writeText(folder_.filePath(QStringLiteral("my-program/main.cpp")),
                          shown("## A first program", "cpp")));
    }

    void fromThePackage()
    {
        shell(QStringLiteral("cd %1 && cpack -G DEB -D CPACK_COMPONENTS_ALL=client -B %2/packages\n"
                             "mv %2/packages/*.deb %2")
                  .arg(buildPath(""), folder_.path()));
        follow("### From the package", "### From the package");
    }

    void fromTheSources() { follow("### From the sources", "### From the package"); }

    void byFetchContent()
    {
        follow("### By FetchContent", "### By FetchContent");
        const QString cache = readText(folder_.filePath(QStringLiteral("build/CMakeCache.txt")));
        for (const char* onlyNodes : {"HttpServer", "libcbor", "OPENSSL", "simdjson"})
            QVERIFY2(!cache.contains(QLatin1String(onlyNodes)), onlyNodes);
        for (const char* setting : {"BUILD_TESTING", "CMAKE_CXX_STANDARD", "DSMSG_"})
            QVERIFY2(!cache.contains(QLatin1Char('\n') + QLatin1String(setting)), setting);
    }

private:
    void shell(const QString& commands)
    {
        const QString start =
            QStringLiteral("cd %1\n"
                           "export CMAKE_GENERATOR=Ninja CMAKE_PREFIX_PATH=$PWD/root/usr GIT_CONFIG_COUNT=1\n"
                           "export GIT_CONFIG_KEY_0=url.file://$PWD/origin.insteadOf "
                           "GIT_CONFIG_VALUE_0=https://example.org/dsmsg.git\n"
                           // The library is compiled only when it has changed, in whatever folder.
                           "if command -v ccache; then export CMAKE_CXX_COMPILER_LAUNCHER=ccache "
                           "CCACHE_BASEDIR=$PWD CXXFLAGS=-ffile-prefix-map=$PWD=.; fi\n"
                           "sudo() { [ \"$1 $2\" = 'apt install' ] && dpkg-deb -x \"$3\" root; }\n")
                .arg(folder_.path());
        runProgram(QStringLiteral("bash"), {QStringLiteral("-ec"), start + commands});
    }

    /// Runs the commands below one heading of the page, with the CMakeLists.txt below another.
    void follow(const char* commands, const char* lists)
    {
        for (const char* earlier : {"build", "root", "opt"})
            QDir(folder_.filePath(QLatin1String(earlier))).removeRecursively();
        QVERIFY(
            writeText(folder_.filePath(QStringLiteral("my-program/CMakeLists.txt")), shown(lists, "cmake")));
        shell(shown(commands, "sh").replace(QStringLiteral("/opt"), folder_.filePath(QStringLiteral("opt"))));
        QVERIFY(!QTest::currentTestFailed());
        QVERIFY(startCluster());
        QVERIFY(cluster().awaitLeader() >= 0);
        const QString program = folder_.filePath(QStringLiteral("build/my-program"));
        QCOMPARE(runProgram(program, {cluster().urls().join(QLatin1Char(','))}), QByteArray("stored\n"));
    }

    const QTemporaryDir folder_;
};

DSMSG_SUITE(TestClientManual)
#include "tst_client_manual.moc"
