// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg room`: shows what takes the room of the cluster, sets its size, or takes it away.
#include <QJsonDocument>

#include "app/cli/Commands.h"
#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/Texts.h"
#include "app/cli/room/RoomText.h"
#include "app/program/Sizes.h"
#include "core/client/Route.h"

namespace dsmsg::cli {

namespace roomParts {

constexpr qint64 leastBytes = 1 << 20;

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "room", "[SIZE|none] [OPTIONS]",
        "Shows or sets the room: the storage quota for messages, results and ids on each node. When the room fills, the\n"
        "largest account (a queue, recipient or topic branch) loses its oldest history. Messages that are still needed\n"
        "stay; if they fill the room, their senders are refused. With a room, the id of a removed message is forgotten\n"
        "after a day, unless a retention rule says otherwise.\n\n"
        "SIZE is at least 1M. Use a quarter of the smallest disk. On a terminal dsmsg shows what that size would remove\n"
        "and asks you to confirm. A script needs --yes if the room would remove messages now.\n\n"
        "Exit codes: 0 done; 1 refused, or not confirmed; 2 wrong usage, or --yes is missing; 3 no answer in time.",
        "  dsmsg room\n"
        "  dsmsg room 20G --dry-run\n"
        "  dsmsg room 20G\n"
        "  dsmsg room none"};
    static constexpr CommandLine::Option options[] = {
        {"dry-run", "", "only show what a room of SIZE would remove and refuse now"},
        {"yes", "", "set the room without asking"},
    };
    return CommandLine(page, {options});
}

QString changeInWords(const QJsonObject& answer)
{
    const double bytes = numberAt(answer, "room");
    return bytes > 0 ? filled("the room is %1", sizeInShort(bytes))
                     : u"the cluster has no room now, and may grow until its disks are full"_s;
}

int askAndPrint(const CommandLine& line, client::Client& client, const client::Call::Request& request,
                QString (*words)(const QJsonObject&))
{
    return runOneRequest(client, request, client::Client::To::Leader, [&](const QByteArray& answer) {
        line.isSet("json") ? print(answer) : print(words(QJsonDocument::fromJson(answer).object()));
    });
}

int resize(const CommandLine& line, client::Client& client, qint64 bytes)
{
    auto preview = client::Route("previewRoom").request();
    auto change = client::Route("setRoom").request();
    preview.body = change.body = compact(objectWith({{"bytes", bytes}}));
    if (line.isSet("dry-run"))
        return askAndPrint(line, client, preview, roomInWords);
    const auto ended = withoutConsent(line, [&]() -> Result<Impact> {
        const auto report = lookAhead(line, preview);
        if (!report)
            return report.error();
        return Impact{
            roomInWords(*report) +
                "\nwith a room, the ids of removed messages are forgotten after a day, unless a rule keeps them"_L1,
            Impact::alwaysIf(numberAt(*report, "removes") > 0 || !flagAt(*report, "counted")), u"set it?"_s};
    });
    if (ended)
        return *ended;
    return askAndPrint(line, client, change, changeInWords);
}

int run(const CommandLine& line)
{
    const QStringList words = line.positional();
    const bool clears = words.value(0) == u"none";
    const auto bytes = qint64(std::min(app::bytesIn(words.value(0)).value_or(0), 0x1p62));
    if (words.size() > 1 || (!words.isEmpty() && !clears && bytes < leastBytes))
        return line.wrongUsage(u"give one size of at least 1M, such as 500M or 20G, or none"_s);
    if (line.isSet("dry-run") && bytes == 0)
        return line.wrongUsage(u"--dry-run shows what a room would remove: give its size, such as 20G"_s);
    const auto options = line.clientOptions();
    if (!options)
        return ExitCode::Usage;
    client::Client client(*options);
    if (bytes > 0)
        return resize(line, client, bytes);
    return clears ? askAndPrint(line, client, client::Route("clearRoom").request(), changeInWords)
                  : askAndPrint(line, client, client::Route("showRoom").request(), roomInWords);
}

} // namespace roomParts

const Command roomCommand{"room", "show the use of the cluster's room (storage quota), or set its size",
                          roomParts::commandLine, roomParts::run};

} // namespace dsmsg::cli
