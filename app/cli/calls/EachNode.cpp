// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/calls/EachNode.h"

#include <algorithm>

#include <QCoreApplication>

#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

std::vector<NodeAnswer> askEachNode(client::Client& client, const client::Call::Request& request)
{
    NodePoller poller(client, request);
    poller.onChange = [&poller](const PolledNode&) {
        if (std::ranges::none_of(poller.nodes(), &PolledNode::asking))
            QCoreApplication::exit();
    };
    poller.askAll();
    QCoreApplication::exec();
    return {poller.nodes().begin(), poller.nodes().end()};
}

ExitCode failureOf(const std::vector<NodeAnswer>& answers)
{
    return std::ranges::all_of(answers, &NodeAnswer::refused) ? ExitCode::Refused : ExitCode::Unreachable;
}

Table::Cell silence(bool refused)
{
    return {refused ? u"refuses"_s : u"no answer"_s, Style::Bad};
}

void printJson(const std::vector<NodeAnswer>& answers)
{
    for (const NodeAnswer& answer : answers) {
        QByteArray line = "{\"url\":" + client::jsonString(answer.url.toString());
        // A newline inside JSON is only ever between tokens, so a blank says the same on one line.
        if (answer.answered)
            line += ",\"answered\":true,\"answer\":" +
                    QByteArray(answer.body).replace('\n', ' ').replace('\r', ' ').trimmed();
        else
            line += ",\"answered\":false,\"reason\":" + client::jsonString(answer.problem);
        print(line + '}');
    }
}

void printTable(const std::vector<NodeAnswer>& answers, const QList<Table::Column>& columns,
                const std::function<QList<Table::Cell>(const QJsonObject&)>& row)
{
    Table table(QList<Table::Column>{{"address"}} + columns);
    QStringList remarks;
    for (const NodeAnswer& answer : answers) {
        if (answer.answered) {
            table.addRow(QList<Table::Cell>{{answer.address()}} + row(answer.object()));
        } else {
            table.addRow({{answer.address()}, silence(answer.refused)});
            remarks.append(answer.problem);
        }
    }
    print(table.lines().join(QLatin1Char('\n')));
    for (const QString& remark : std::as_const(remarks))
        print(styled(printable(remark), Style::Faint));
}

QString milliseconds(const QJsonValue& seconds)
{
    return seconds.isDouble() ? QString::number(seconds.toDouble() * 1000, 'f', 3) + " ms"_L1 : u"unknown"_s;
}

} // namespace dsmsg::cli
