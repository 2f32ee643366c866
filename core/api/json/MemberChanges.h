// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "core/api/Names.h"
#include "core/base/JsonWriter.h"
#include "core/raft/Configuration.h"
#include "core/replica/Requests.h"

namespace dsmsg::api {

/// Reads the body of POST /cluster/members. `replaces` names a member by id and is looked up in `members`.
std::optional<Refusal> readMemberChanges(std::string_view body, const HttpLimits& limits,
                                         replica::ChangeMembers& change);

/// `{members: [...], changing: bool}` without the braces.
void writeMembers(JsonWriter& json, const raft::Configuration& configuration);

} // namespace dsmsg::api
