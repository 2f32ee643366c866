// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/status/StatusTable.h"

#include <algorithm>

#include <QMap>

#include "app/cli/bridges/BridgeText.h"
#include "app/cli/calls/Members.h"
#include "app/cli/output/Texts.h"
#include "app/cli/room/RoomText.h"
#include "app/cli/status/ConcernText.h"

namespace dsmsg::cli {

namespace statusTableParts {

using Row = StatusRow;

/// Whether the node needs no token and is reachable from other machines.
bool isExposed(const Row& row)
{
    return row.report[u"access"][u"exposed"].toBool();
}

/// Whether the node leads other voters, and acknowledges without waiting for them.
bool acknowledgesAlone(const Row& row)
{
    return row.status.role == u"Leader" &&
           row.report[u"effective_replication_mode"].toString(textAt(row.report, "replication_mode")) ==
               u"async" &&
           row.report[u"effective_quorum"].toInt() > 1;
}

/// The warnings about certificates, tokens and disks, each once, after the nodes that give it.
QStringList warningsOf(const std::deque<Row>& rows)
{
    QMap<QString, QStringList> nodes;
    for (const Row& row : rows) {
        QJsonArray warners = arrayAt(row.report, "expiries");
        if (!row.report.contains(u"redundancy")) // from release 1.2 on, the disk is among the concerns
            warners.append(row.report[u"disk"]);
        for (const auto& listed : std::as_const(warners)) {
            const QJsonValue warner = listed;
            if (const QString warning = warner["warning"_L1].toString(); !warning.isEmpty())
                nodes[warning].append(row.status.nodeId);
        }
    }
    QStringList lines;
    for (auto each = nodes.cbegin(); each != nodes.cend(); ++each)
        lines.append(each.value().join(", "_L1) + ": "_L1 + each.key());
    return lines;
}

/// Groups the nodes by the value that they report, as "n1, n2 (A); n3 (B)". Empty: all values agree.
QString disagreementOf(const std::deque<Row>& rows, QString (*saidBy)(const Row&))
{
    QMap<QString, QStringList> nodes;
    for (const Row& row : rows) {
        if (const QString said = saidBy(row); !said.isEmpty())
            nodes[said].append(row.status.nodeId);
    }
    QStringList groups;
    for (auto each = nodes.cbegin(); nodes.size() > 1 && each != nodes.cend(); ++each)
        groups.append(filled("%1 (%2)", each.value().join(", "_L1), each.key()));
    return groups.join("; "_L1);
}

QString clusterOf(const Row& row)
{
    return row.report[u"consensus"][u"cluster_id"].toString();
}

QString versionOf(const Row& row)
{
    return textAt(row.report, "version");
}

/// Says how many nodes may still fail. The most pessimistic node counts, because a broken link between two
/// followers matters as soon as the leader fails.
QString redundancyOf(const std::deque<Row>& rows)
{
    std::optional<QJsonObject> least;
    const auto spare = [](const QJsonObject& one) {
        return integerAt(one, "working") - integerAt(one, "needed");
    };
    for (const Row& row : rows) {
        if (const QJsonObject seen = objectAt(row.report, "redundancy");
            !seen.isEmpty() && (!least || spare(seen) < spare(*least)))
            least = seen;
    }
    // The others count a member as working for some seconds after it has lost its leader, or has frozen.
    const auto troubled = std::ranges::count_if(rows, [](const Row& row) {
        if (!row.answered)
            return !row.refused && !row.status.nodeId.isEmpty();
        return row.status.leaderId.isEmpty() && textAt(row.report, "membership") == "member"_L1;
    });
    if (!least || spare(*least) < 0 || integerAt(*least, "working") + troubled > integerAt(*least, "voters"))
        return {};
    if (integerAt(*least, "voters") == 1)
        return u"the cluster has one voter, and stops with it"_s;
    return filled("%1 of %2 voters work, and %3 may fail", integerAt(*least, "working"),
                  integerAt(*least, "voters"),
                  spare(*least) == 0 ? u"none"_s : QString::number(spare(*least)));
}

/// The bridges as reported by the node with the highest applied index.
QJsonArray bridgesOf(const std::deque<Row>& rows)
{
    const auto newest =
        std::ranges::max_element(rows, {}, [](const Row& row) { return row.status.appliedIndex; });
    return newest == rows.end() ? QJsonArray() : newest->report[u"bridges"].toArray();
}

/// The room, with its accounts once they are worth a look. Without a room, the size that a filling disk
/// suggests.
QStringList roomOf(const std::deque<Row>& rows)
{
    constexpr qint64 notableBytes = 1 << 20;
    const auto leader = std::ranges::find_if(rows, [](const Row& row) { return !row.room.isEmpty(); });
    if (leader == rows.end())
        return {};
    const bool isSet = integerAt(leader->room, "room") > 0;
    if (integerAt(leader->room, "used") < notableBytes)
        return isSet ? QStringList{roomInShort(leader->room)} : QStringList();
    QStringList lines{QString(), roomInWords(leader->room)};
    if (const QString command = textAt(objectAt(leader->report, "disk"), "command");
        !isSet && command.startsWith(u"dsmsg room "))
        lines << filled("the messages keep growing; a room that fits the leader's disk: %1",
                        printable(command));
    return lines;
}

} // namespace statusTableParts

QString statusTable(const std::deque<StatusRow>& rows)
{
    using namespace statusTableParts;
    Table table({{"node"},
                 {"address"},
                 {"role"},
                 {"term", true},
                 {"leader"},
                 {"commit index", true},
                 {"messages", true},
                 {"peers", true}});
    QStringList remarks;
    for (const Row& row : rows) {
        const QString address = row.url.toString(QUrl::RemoveScheme).mid(2);
        if (!row.answered) {
            const QString id = row.status.nodeId;
            table.addRow({{id.isEmpty() ? u"-"_s : printable(id)},
                          {address},
                          row.damaged   ? Table::Cell{u"damaged"_s, Style::Bad}
                          : row.unready ? Table::Cell{u"not ready"_s, Style::Bad}
                                        : silence(row.refused)});
            if (!row.work.answered)
                remarks.append(row.problem);
            continue;
        }
        const client::NodeStatus& status = row.status;
        const Style roleStyle = status.role == "Leader"_L1      ? Style::Good
                                : status.role == "Candidate"_L1 ? Style::Bad
                                                                : Style::Plain;
        table.addRow({{printable(status.nodeId)},
                      {address},
                      {printable(status.role), roleStyle},
                      {QString::number(status.term)},
                      {status.leaderId.isEmpty() ? u"none"_s : printable(status.leaderId),
                       status.leaderId.isEmpty() ? Style::Bad : Style::Plain},
                      {grouped(status.commitIndex)},
                      {grouped(status.committedSeq)},
                      {filled("%1/%2", status.peersAlive, status.peers),
                       status.peersAlive < status.peers ? Style::Bad : Style::Plain}});
        if (!status.explain.isEmpty())
            remarks.append(filled("%1: %2", status.nodeId, status.explain));
    }
    if (std::ranges::any_of(rows, isExposed))
        remarks.append(u"anyone who can reach a node may read, send and remove everything; the first token "
                       "turns on authentication: dsmsg token --help"_s);
    if (std::ranges::any_of(rows, acknowledgesAlone))
        remarks.append(
            u"the leader acknowledges a message before a majority has it, so it can be lost with that node; "
            "to prevent that, start each node with --replication-mode sync_quorum"_s);
    QStringList lines = table.lines();
    const QString clusters = disagreementOf(rows, clusterOf);
    if (const QString redundancy = redundancyOf(rows); !redundancy.isEmpty() && clusters.isEmpty())
        lines.append(redundancy);
    for (const QString& remark : std::as_const(remarks))
        lines.append(styled(printable(remark), Style::Faint));
    for (const QString& warning : warningsOf(rows))
        lines.append(styled(printable(warning), Style::Bad));
    if (!clusters.isEmpty())
        lines.append(
            styled(filled("these nodes belong to different clusters: %1. A node that starts empty, without "
                          "peers or join, forms a new one. If so, save its messages, empty its directory, "
                          "and start it with peers",
                          printable(clusters)),
                   Style::Bad));
    if (const QString versions = disagreementOf(rows, versionOf); !versions.isEmpty())
        lines.append(
            filled("the nodes run different versions: %1. Use new features only when all are upgraded",
                   printable(versions)));
    lines << roomOf(rows);
    if (const QStringList bridges = bridgesInWords(bridgesOf(rows)); !bridges.isEmpty())
        lines << QString() << bridges;
    std::vector<NodeAnswer> work;
    for (const Row& row : rows) {
        if (row.hasConcerns())
            work.push_back(row.work);
    }
    // Nodes of different clusters may not know of each other, so none of them reports this.
    const QStringList gaps =
        clusters.isEmpty() ? QStringList() : QStringList{u"the nodes belong to different clusters"_s};
    if (const QStringList concerns = concernsInWords(work, gaps); !concerns.isEmpty())
        lines << QString() << concerns;
    return lines.join(QLatin1Char('\n'));
}

} // namespace dsmsg::cli
