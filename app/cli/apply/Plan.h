// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the requests that make a cluster match a file, and has a node judge each of them.
#pragma once

#include "app/cli/apply/File.h"

namespace dsmsg::cli::applyParts {

struct Step
{
    enum class Action
    {
        Create,
        Change,
        Remove
    };
    Action action = Action::Change;
    Thing thing;
    Request request;
    Settings before{}; ///< of the settings in `after`, unless the thing is new
    Settings after{};  ///< the settings that differ. A secret is empty in both
    QString note{};
    QString newSecretFile{}; ///< gets a new secret, which becomes the member `token` of the request
    bool prunes = false;     ///< the file does not have the thing
    bool needsConsent = false;         ///< it removes messages, or locks out senders
    const char* needsRotate = nullptr; ///< why: the step may bring back a secret that has leaked
};

using Steps = std::list<Step>;

/// The steps in the order in which they are to be taken. With Extent::All, some prune what `wanted` lacks.
Steps plan(Target& target, const Things& wanted, Target::Extent extent, Mistakes& mistakes);

} // namespace dsmsg::cli::applyParts
