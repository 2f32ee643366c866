// SPDX-License-Identifier: MIT
//
// The stable codes of refusals. Programs decide by the code; the sentence beside it is for people, and may
// change. docs/API.md explains each code.
#pragma once

#include <cstdint>
#include <string_view>

namespace dsmsg {

// clang-format off
enum class Code : std::uint8_t
{
    None, NotLeader, Invalid, TlsRequired, MemberExists, Unauthenticated, Forbidden, NotFound, MethodNotAllowed,
    Timeout, Conflict, LeaseLost, JobCancelled, TooLarge, Unsupported, WebSocketRequired, OverLimit, Internal,
    Unavailable, NotServing, CatchingUp, NoQuorum, NeedsUpgrade, Damaged, LimitReached, DiskFull, NoRoom,
    Untrusted, ///< from the client library, not from a node: the node's certificate was rejected
};
// clang-format on

/// The name in the API; empty for None.
std::string_view nameOf(Code code);
/// The usual HTTP status.
int statusOf(Code code);
/// The code of that name. For an unknown name it is the most general code of the status, if there is one.
/// Nodes up to release 1.0 name no code, so theirs follows from status and sentence.
Code codeOfAnswer(int status, std::string_view name = {}, std::string_view sentence = {});

} // namespace dsmsg
