// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg backup`: writes the state of a running cluster into one file.
#include <QCoreApplication>
#include <QJsonObject>

#include "app/backup/Download.h"
#include "app/cli/Commands.h"
#include "app/cli/arguments/CommandLine.h"
#include "app/cli/calls/Members.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/Interrupt.h"

namespace dsmsg::cli {

namespace backupParts {

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "backup",
        "FILE [OPTIONS]",
        "Writes the cluster's state into one file, without stopping the cluster. The file has all that was acknowledged\n"
        "before the command began, and goes on to the entry and seq that are printed. It is read again and checked before\n"
        "it gets its name; a backup that fails leaves no file. dsmsg restore starts a new cluster from it.\n\n"
        "Exit codes: 0 done; 1 refused: the file is there already, or an answer was damaged; 2 wrong usage; 3 no answer\n"
        "in time, or the disk is full or failed; 130 interrupted.\n\n"
        "It never overwrites a file. A backup that is killed leaves FILE.partial, which the next one reuses.",
        "  dsmsg backup monday.backup\n"
        "  dsmsg backup monday.backup --node http://10.0.0.1:8000",
        "",
        CommandLine::Operand::Path};
    static constexpr CommandLine::Option options[] = {
        CommandLine::localOption,
    };
    return CommandLine(page, {options});
}

int exitCodeOf(const Error& error)
{
    const bool later = error.kind == Error::Kind::Busy || error.kind == Error::Kind::Io ||
                       error.kind == Error::Kind::DiskFull;
    return later ? ExitCode::Unreachable : ExitCode::Refused;
}

void report(const storage::BackupTotals& totals, const QString& path, bool asJson)
{
    if (asJson) {
        print(compact(objectWith({{"messages", static_cast<qint64>(totals.state.kept.messages)},
                                  {"last_seq", static_cast<qint64>(totals.state.lastSeq.value)},
                                  {"index", static_cast<qint64>(totals.state.index.value)},
                                  {"hash", QString::fromStdString(toHex(totals.state.hash))}})));
        return;
    }
    print(filled("%1 messages, everything applied up to entry %2 (seq %3), are in %4",
                 grouped(totals.state.kept.messages), grouped(totals.state.index.value),
                 grouped(totals.state.lastSeq.value), path));
}

int run(const CommandLine& line)
{
    if (line.positional().size() != 1)
        return line.wrongUsage(u"takes the file to write"_s);
    const auto options = line.clientOptions();
    if (!options)
        return ExitCode::Usage;
    const QString path = line.positional().first();
    const Interrupt interrupt([] { QCoreApplication::exit(ExitCode::Interrupted); });
    std::optional<Result<storage::BackupTotals>> result;
    const auto ended = [&result](const Result<storage::BackupTotals>& totals) {
        result.emplace(totals);
        QCoreApplication::exit(ExitCode::Ok);
    };
    backup::Download download(*options, path, {ended, [&interrupt] { return interrupt.came(); }});
    download.start();
    QCoreApplication::exec();
    if (result && *result) {
        report(**result, path, line.isSet("json"));
        if (line.isSet("local"))
            complain(
                u"with --local this is what the first node that answered has; it may lack acknowledged messages"_s);
        return ExitCode::Ok;
    }
    if (!result || interrupt.came())
        return ExitCode::Interrupted;
    complain(printable(QString::fromStdString(result->error().text)));
    return exitCodeOf(result->error());
}

} // namespace backupParts

const Command backupCommand{"backup", "write the state of a running cluster into one file",
                            backupParts::commandLine, backupParts::run};

} // namespace dsmsg::cli
