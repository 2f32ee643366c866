// SPDX-License-Identifier: GPL-3.0-or-later
//
// One request to the cluster as a whole command: its answer is shown, or its failure complained of, and the
// exit code says which.
#pragma once

#include <functional>

#include <QCoreApplication>

#include "app/cli/arguments/CommandLine.h"
#include "app/cli/output/Console.h"
#include "app/cli/process/ExitCode.h"

namespace dsmsg::cli {

/// Runs the event loop until the answer is there or the time is up; the exit code. `show` gets the body of
/// the answer.
int runOneRequest(client::Client& client, const client::Call::Request& request, client::Client::To to,
                  const std::function<void(const QByteArray&)>& show);

/// Complains of `error`, and ends the event loop with its exit code.
void exitWith(const Error& error);

/// A receiver of a Result that gives its value to `show`, and ends the event loop.
template <class Show>
auto showAndExit(Show show)
{
    return [show](const auto& answer) {
        if (!answer)
            return exitWith(answer.error());
        show(*answer);
        QCoreApplication::exit(ExitCode::Ok);
    };
}

/// A receiver that prints the value's `json` with --json, else the lines of `words`, and ends the event loop.
template <class Words>
auto printAndExit(const CommandLine& line, Words words)
{
    return showAndExit([&line, words](const auto& value) {
        line.isSet("json") ? print(value.json) : print(words(value).join(QLatin1Char('\n')));
    });
}

} // namespace dsmsg::cli
