// SPDX-License-Identifier: GPL-3.0-or-later
//
// Gets consent for an action that cannot be undone. --yes gives it. Otherwise a person is asked, and a script
// may go on only if no unfinished work would be lost or repeated.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include <QJsonObject>
#include <QString>

#include "app/cli/arguments/CommandLine.h"
#include "core/base/Result.h"
#include "core/client/Call.h"

namespace dsmsg::cli {

/// What an action would do now.
struct Impact
{
    enum class Consent : std::uint8_t
    {
        None,       ///< it is harmless
        AtTerminal, ///< it loses no unfinished work, but a person is asked
        Always
    };

    QString words; ///< they say how much would go
    Consent consent = Consent::Always;
    QString question = QStringLiteral("go on?");

    static Consent alwaysIf(bool losesWork) { return losesWork ? Consent::Always : Consent::AtTerminal; }
};

/// None: go on. Otherwise it has complained, and this is the exit code. With --yes, `foresee` is not called.
std::optional<int> withoutConsent(const CommandLine& line, const std::function<Result<Impact>()>& foresee);
/// Asks the leader, for as long as --timeout allows. It runs the event loop, and needs valid clientOptions().
Result<QJsonObject> lookAhead(const CommandLine& line, const client::Call::Request& request);
Result<QJsonObject> lookAhead(const CommandLine& line, const QString& path, const QString& query = {});

/// Whether the command runs interactively, so that a person can answer a question.
bool canAsk();
/// Prints `what` would be done on stderr, and reads the answer to `question` from stdin. If it is not yes,
/// prints that nothing was changed and returns false.
bool confirm(const QString& what, const QString& question);

} // namespace dsmsg::cli
