// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg restore`: a backup becomes the first node of a new cluster.
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/Commands.h"
#include "app/cli/arguments/CommandLine.h"
#include "app/cli/backup/NewDirectory.h"
#include "app/cli/calls/Members.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/StopSignal.h"
#include "app/cli/token/Restored.h"
#include "core/storage/repair/Restore.h"

namespace dsmsg::cli {

namespace restoreParts {

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "restore",
        "FILE --data-dir DIR --id ID --url URL",
        "Creates a data directory from a backup. A node started on that directory is the only member of a new cluster.\n"
        "The new cluster has a new cluster id, so that its nodes and the old cluster's nodes refuse each other. Add more\n"
        "nodes with dsmsg-node --join. The backup is checked while it is read. A restore that fails leaves nothing.\n\n"
        "The tokens of the backup are valid again, even those revoked after the backup. The command lists them.\n\n"
        "Exit codes: 0 restored; 1 refused: the backup is damaged, --without-token names no token, or DIR is not empty;\n"
        "2 wrong usage; 3 the disk is full or failed; 130 interrupted.",
        "  dsmsg restore monday.backup --data-dir /var/lib/dsmsg/n1 --id n1 --url http://10.0.0.1:8000\n"
        "  dsmsg-node --id n1 --data-dir /var/lib/dsmsg/n1 --host 10.0.0.1 --port 8000",
        "",
        CommandLine::Operand::Path};
    static constexpr CommandLine::Option options[] = {
        {"data-dir", "DIR", "the directory to create or fill; it may be a volume"},
        {"id", "ID", "the node's id"},
        {"url", "URL", "the node's base URL (its --advertise)"},
        withoutTokenOption,
        withoutTokensOption,
    };
    return CommandLine(page, {options}, CommandLine::Subject::Directory);
}

void report(const storage::RestoredCluster& restored, const QString& directory, bool asJson)
{
    const QString cluster = QString::fromStdString(toHex(restored.cluster));
    if (asJson) {
        print(
            QJsonDocument(
                withTokens(objectWith({{"cluster_id", cluster},
                                       {"messages", static_cast<qint64>(restored.totals.state.kept.messages)},
                                       {"index", static_cast<qint64>(restored.totals.state.index.value)},
                                       {"hash", QString::fromStdString(toHex(restored.totals.state.hash))}}),
                           restored.tokens))
                .toJson(QJsonDocument::Compact));
        return;
    }
    print(filled("restored %1 messages, everything applied up to entry %2, to %3",
                 grouped(restored.totals.state.kept.messages), grouped(restored.totals.state.index.value),
                 directory));
    print(filled("the new cluster is %1", cluster));
    printTokens(restored.tokens, u"at the time of the backup"_s, u"remove the directory and restore again"_s);
    print(u"Before you start this node, stop all others and empty their directories. If they have run since "
          "the loss, they have formed a separate cluster."_s);
}

int run(const CommandLine& line)
{
    if (line.positional().size() != 1)
        return line.wrongUsage(u"takes one backup"_s);
    const auto url = urlOfNewNode(line);
    if (!url)
        return line.wrongUsage(QString::fromStdString(url.error().text));
    const StopSignal stop;
    const auto restored = storage::restoreBackup(
        line.positional().first(), line.text("data-dir"), line.text("id").toStdString(), *url,
        [&stop] { return stop.came(); }, unwantedTokens(line));
    if (!restored)
        return directoryNotMade(restored.error(), stop);
    report(*restored, line.text("data-dir"), line.isSet("json"));
    return ExitCode::Ok;
}

} // namespace restoreParts

const Command restoreCommand{"restore",
                             "create a data directory from a backup, for a new cluster of one node",
                             restoreParts::commandLine, restoreParts::run};

} // namespace dsmsg::cli
