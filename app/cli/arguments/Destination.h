// SPDX-License-Identifier: GPL-3.0-or-later
//
// Chooses the cluster and the credentials of a command. The precedence is: an option, the profile that
// --profile names, the environment, the default profile.
//
// The default profile applies to its own nodes only, so that its token is not sent to other nodes.
#pragma once

#include <optional>

#include <QList>
#include <QUrl>

#include "core/base/Result.h"
#include "core/client/Access.h"

namespace dsmsg::cli {

/// The parts of a destination that the command line gives.
struct Named
{
    std::optional<QString> nodes, ca, tokenFile, profile;
};

struct Destination
{
    QList<QUrl> nodes;
    client::Access access;
};

inline constexpr const char* defaultNodes = "127.0.0.1:8000,8001,8002";

/// Warns if other users may read the token's file.
Result<Destination> findDestination(const Named& named);

} // namespace dsmsg::cli
