// SPDX-License-Identifier: GPL-3.0-or-later
//
// One question to every node at once, for subcommands that show the nodes side by side. A node that does not
// answer is a row like the others: what is missing is the point of looking.
#pragma once

#include <functional>

#include <QJsonObject>

#include "app/cli/calls/NodePoller.h"
#include "app/cli/output/Console.h"
#include "app/cli/process/ExitCode.h"

namespace dsmsg::cli {

/// Runs the event loop for one attempt at each node. Returns the answers in the order of the client's
/// endpoints.
std::vector<NodeAnswer> askEachNode(client::Client& client, const client::Call::Request& request);

/// The exit code of a failure: Refused when every node refuses, else Unreachable.
ExitCode failureOf(const std::vector<NodeAnswer>& answers);

/// The cell that a table shows for a node without an answer.
Table::Cell silence(bool refused);

/// Prints one line of JSON a node: {url, answered, answer} or {url, answered, reason}.
void printJson(const std::vector<NodeAnswer>& answers);

/// Prints the table, with a row that says so and the reason below it for each node that did not answer.
/// `columns` come behind the address, and `row` gives their cells.
void printTable(const std::vector<NodeAnswer>& answers, const QList<Table::Column>& columns,
                const std::function<QList<Table::Cell>(const QJsonObject&)>& row);

/// Seconds as milliseconds with microseconds behind the point; "unknown" for what is no number.
QString milliseconds(const QJsonValue& seconds);

} // namespace dsmsg::cli
