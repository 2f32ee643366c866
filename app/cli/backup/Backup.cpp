// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg backup`: writes the state of a running cluster into one file, and rotates such files.
#include <sys/statvfs.h>

#include <limits>

#include <QCoreApplication>
#include <QDir>
#include <QJsonObject>

#include "app/backup/Download.h"
#include "app/cli/Commands.h"
#include "app/cli/arguments/CommandLine.h"
#include "app/cli/backup/Series.h"
#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/Interrupt.h"
#include "core/client/Route.h"
#include "core/storage/directory/SystemFiles.h"

namespace dsmsg::cli {

namespace backupParts {

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "backup",
        "FILE | DIR --keep N | DIR --latest | --give-up [OPTIONS]",
        "Writes the cluster's state into one file, without stopping the cluster. The file contains everything\n"
        "acknowledged before the command began, up to the printed entry and seq. It is verified before it gets its final\n"
        "name, so a failed backup leaves no file. dsmsg restore starts a new cluster from it.\n\n"
        "Exit codes: 0 done; 1 refused: the file already exists, DIR is missing, or an answer was damaged; 2 wrong usage;\n"
        "3 no answer in time, or the disk is full, failed or not mounted; 130 interrupted.\n\n"
        "The command never overwrites a file. A backup that is killed leaves FILE.partial, which the next run reuses.\n\n"
        "With --keep it writes DIR/dsmsg-NUMBER-TIME.backup, and only then removes all but the newest N. So the disk\n"
        "needs space for N + 1 backups. NUMBER decides which are newest, not TIME. Other files and other clusters'\n"
        "backups stay. DIR must exist. If /etc/fstab has a disk for it, that disk must be mounted.\n\n"
        "From the second backup in DIR on, or with --warn-after, the cluster expects further backups. It has a concern\n"
        "when they stop.",
        "  dsmsg backup monday.backup\n"
        "  dsmsg backup /srv/backups --keep 7\n"
        "  dsmsg backup monday.backup --node http://10.0.0.1:8000",
        "",
        CommandLine::Operand::Path};
    static constexpr CommandLine::Option options[] = {
        {"keep", "N", "write a new file into DIR, and keep the newest N"},
        {"shared-disk", "",
         "leave space for a node on this disk: keep fewer backups, or fail if two do not fit"},
        {"warn-after", "DURATION",
         "raise a concern if no further backup follows within this time (default with --keep: 2d)"},
        {"give-up", "", "write nothing; the cluster expects no further backup, and ends that concern"},
        {"latest", "",
         "write nothing; print the newest backup in DIR, unless DIR has backups of several clusters"},
        CommandLine::localOption,
    };
    return CommandLine(page, {options});
}

int failed(const Error& error)
{
    complain(printable(QString::fromStdString(error.text)));
    const bool later = error.kind == Error::Kind::Busy || error.kind == Error::Kind::Io ||
                       error.kind == Error::Kind::DiskFull;
    return later ? ExitCode::Unreachable : ExitCode::Refused;
}

/// The free bytes beside `path`, less the reserve of a node on that disk.
qint64 spareBytes(const QString& path)
{
    constexpr qint64 reserveBytes = qint64{256} << 20;
    struct statvfs disk = {};
    if (::statvfs(QFile::encodeName(QFileInfo(path).path()).constData(), &disk) != 0)
        return std::numeric_limits<qint64>::max() / 2;
    return qint64(disk.f_bavail) * qint64(disk.f_frsize) - reserveBytes;
}

/// Removes the oldest of `own`, all but `least` at most, until `bytes` are spare.
Result<void> removeUntilSpare(QStringList& own, qsizetype least, qint64 bytes)
{
    while (own.size() > least && spareBytes(own.last()) < bytes) {
        if (auto removed = storage::removeFile(own.last()); !removed)
            return removed;
        complain(filled("%1 was removed early to leave the node enough disk space. To keep more backups, "
                        "write them to another disk",
                        own.takeLast()));
    }
    return {};
}

/// Makes space for the rest of a backup on a node's disk. The node needs as much again, for a snapshot. The
/// newest earlier backup may take that space until the new one is verified.
Result<void> makeSpace(const QString& path, const backup::Download::Progress& progress, QStringList& own)
{
    const qint64 size = std::max(progress.expectedBytes, progress.bytes);
    const qint64 rest = size - progress.bytes;
    const qint64 newest = own.isEmpty() ? 0 : QFileInfo(own.first()).size();
    qint64 withoutOlder = spareBytes(path);
    for (const QString& older : own.mid(1))
        withoutOlder += QFileInfo(older).size();
    if (withoutOlder < rest || withoutOlder + newest < rest + size)
        return Error{Error::Kind::DiskFull,
                     "The backup would leave the node too little disk space. Free some "
                     "space there, or choose another disk"};
    return removeUntilSpare(own, 1, rest + size);
}

/// Call when the new backup is verified. `snapshotBytes`: what a node on this disk needs; none: there is no
/// node.
int removeOldest(QStringList& own, quint64 keep, std::optional<qint64> snapshotBytes)
{
    while (!own.isEmpty() && static_cast<quint64>(own.size()) >= keep) {
        if (const auto removed = storage::removeFile(own.takeLast()); !removed)
            return failed(removed.error());
    }
    const auto spared = snapshotBytes ? removeUntilSpare(own, 0, *snapshotBytes) : Result<void>();
    return spared ? ExitCode::Ok : failed(spared.error());
}

void report(const storage::BackupTotals& totals, const QString& path, bool asJson)
{
    if (asJson) {
        print(compact(objectWith({{"messages", static_cast<qint64>(totals.state.kept.messages)},
                                  {"last_seq", static_cast<qint64>(totals.state.lastSeq.value)},
                                  {"index", static_cast<qint64>(totals.state.index.value)},
                                  {"hash", QString::fromStdString(toHex(totals.state.hash))},
                                  {"file", path}})));
        return;
    }
    print(filled("%1 messages, everything applied up to entry %2 (seq %3), are in %4",
                 grouped(totals.state.kept.messages), grouped(totals.state.index.value),
                 grouped(totals.state.lastSeq.value), path));
}

/// A failure is only complained of: the backup itself is sound.
void expectNext(const client::Client::Options& options, Milliseconds warnAfter)
{
    client::Client client(options);
    auto note = client::Route("noteBackup").request();
    note.body = compact(objectWith({{"warn_after", std::chrono::duration<double>(warnAfter).count()}}));
    if (runOneRequest(client, note, client::Client::To::Leader, [](const QByteArray&) {}) != ExitCode::Ok)
        complain(u"the backup is complete, but the cluster has not been told of it"_s);
}

int giveUp(const CommandLine& line)
{
    if (!line.positional().isEmpty())
        return line.wrongUsage(u"--give-up takes no file"_s);
    const auto options = line.clientOptions();
    if (!options)
        return ExitCode::Usage;
    client::Client client(*options);
    return runOneRequest(client, client::Route("giveUpBackups").request(), client::Client::To::Leader,
                         [&line](const QByteArray& answer) {
                             line.isSet("json") ? print(answer)
                                                : print(u"the cluster expects no further backup"_s);
                         });
}

int printLatest(const CommandLine& line)
{
    if (line.positional().size() != 1)
        return line.wrongUsage(u"--latest takes one directory"_s);
    const auto path = latestBackupIn(QDir(line.positional().first()));
    if (!path)
        return failed(path.error());
    line.isSet("json") ? print(compact(objectWith({{"file", *path}}))) : print(*path);
    return ExitCode::Ok;
}

int writeBackup(const CommandLine& line)
{
    if (line.positional().size() != 1)
        return line.wrongUsage(u"takes the file to write, or a directory with --keep N"_s);
    const auto keep = line.number("keep", 0, 1, 1'000'000);
    const auto options = line.clientOptions();
    const auto warnAfter = line.seconds("warn-after", std::chrono::days(2), std::chrono::days(366));
    if (!keep || !options || !warnAfter)
        return ExitCode::Usage;
    if (*warnAfter < std::chrono::seconds(1))
        return line.wrongUsage(
            u"--warn-after takes at least 1s; to expect no backup, run dsmsg backup --give-up"_s);
    if (line.isSet("warn-after") && line.isSet("local"))
        return line.wrongUsage(u"a backup with --local may be stale, so it cannot count for --warn-after"_s);
    QString path = line.positional().first();
    if (path == u"-")
        return line.wrongUsage(
            u"a backup is verified as a file, so it cannot go to standard output; name a file"_s);
    if (*keep == 0 && (path.endsWith(u'/') || QFileInfo(path).isDir()))
        return line.wrongUsage(u"to write into a directory, add --keep N; or name a file"_s);
    BackupSeries series;
    if (*keep != 0) {
        if (path.isEmpty())
            return line.wrongUsage(u"--keep needs the name of a directory"_s);
        if (line.isSet("local"))
            return line.wrongUsage(
                u"with --local a backup may be older than those that --keep removes; write it to a FILE instead"_s);
        if (const auto opened = openSeries(QDir(path), series); !opened)
            return failed(opened.error());
        path = series.next;
    }
    const Interrupt interrupt([] { QCoreApplication::exit(ExitCode::Interrupted); });
    std::optional<Result<storage::BackupTotals>> result;
    const auto ended = [&result](const Result<storage::BackupTotals>& totals) {
        result.emplace(totals);
        QCoreApplication::exit(ExitCode::Ok);
    };
    const bool sharesDisk = line.isSet("shared-disk");
    std::optional<QStringList> own;
    Result<void> space;
    const auto progressed = [&](const backup::Download::Progress& progress) {
        if (!own)
            own = backupsOf(progress.cluster, series);
        if (sharesDisk && space)
            space = makeSpace(path, progress, *own);
        if (!space)
            QCoreApplication::exit(ExitCode::Ok);
    };
    backup::Download download(*options, path,
                              {ended, [&] { return !space || interrupt.came(); }, progressed});
    download.start();
    QCoreApplication::exec();
    if (!space)
        return failed(space.error());
    if (result && *result) {
        report(**result, path, line.isSet("json"));
        if (line.isSet("local"))
            complain(
                u"with --local this is what the first node that answered has; it may lack acknowledged messages"_s);
        const bool isRegular = line.isSet("warn-after") || (own && !own->isEmpty());
        const int code =
            own ? removeOldest(*own, *keep, sharesDisk ? std::optional(QFileInfo(path).size()) : std::nullopt)
                : ExitCode::Ok;
        if (isRegular)
            expectNext(*options, *warnAfter);
        return code;
    }
    if (!result || interrupt.came())
        return ExitCode::Interrupted;
    return failed(result->error());
}

int run(const CommandLine& line)
{
    const bool givesUp = line.isSet("give-up");
    if (!givesUp && !line.isSet("latest"))
        return writeBackup(line);
    for (const char* other : {"keep", "shared-disk", "warn-after", "local", givesUp ? "latest" : "give-up"}) {
        if (line.isSet(other))
            return line.wrongUsage(
                filled("--%1 does not go with --%2", other, givesUp ? "give-up" : "latest"));
    }
    return givesUp ? giveUp(line) : printLatest(line);
}

} // namespace backupParts

const Command backupCommand{"backup", "write the state of a running cluster into one file",
                            backupParts::commandLine, backupParts::run};

} // namespace dsmsg::cli
