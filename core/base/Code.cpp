// SPDX-License-Identifier: MIT
#include "core/base/Code.h"

#include <algorithm>
#include <array>

namespace dsmsg {

namespace {

struct CodeRow
{
    Code code;
    std::string_view name;
    int status;
    std::string_view releasedWords = {}; ///< part of the error text of nodes up to release 1.0
};

// The first row of a status is its most general code.
// clang-format off
constexpr std::array codeRows{
    CodeRow{Code::None,              "",                   0},
    CodeRow{Code::NotLeader,         "not_leader",         307, "node_is_not_leader"},
    CodeRow{Code::Invalid,           "invalid",            400},
    CodeRow{Code::TlsRequired,       "tls_required",       400, "this node takes TLS only"},
    CodeRow{Code::MemberExists,      "member_exists",      400, "There is a member "},
    CodeRow{Code::Unauthenticated,   "unauthenticated",    401},
    CodeRow{Code::Forbidden,         "forbidden",          403},
    CodeRow{Code::NotFound,          "not_found",          404},
    CodeRow{Code::MethodNotAllowed,  "method_not_allowed", 405},
    CodeRow{Code::Timeout,           "timeout",            408},
    CodeRow{Code::Conflict,          "conflict",           409},
    CodeRow{Code::LeaseLost,         "lease_lost",         409, "a lease counts no more"},
    CodeRow{Code::JobCancelled,      "job_cancelled",      409},
    CodeRow{Code::TooLarge,          "too_large",          413},
    CodeRow{Code::Unsupported,       "unsupported",        415},
    CodeRow{Code::WebSocketRequired, "websocket_required", 426},
    CodeRow{Code::OverLimit,         "over_limit",         429},
    CodeRow{Code::Internal,          "internal",           500},
    CodeRow{Code::Unavailable,       "unavailable",        503},
    CodeRow{Code::NotServing,        "not_serving",        503, "the new leader is not serving yet"},
    CodeRow{Code::CatchingUp,        "catching_up",        503, "GET /readyz says what it waits for"},
    CodeRow{Code::NoQuorum,          "no_quorum",          503, "replication quorum not achieved"},
    CodeRow{Code::NeedsUpgrade,      "needs_upgrade",      503, " version "},
    CodeRow{Code::Damaged,           "damaged",            503},
    CodeRow{Code::LimitReached,      "limit_reached",      507},
    CodeRow{Code::DiskFull,          "disk_full",          507, "reserve"},
    CodeRow{Code::NoRoom,            "no_room",            507},
    CodeRow{Code::Untrusted,         "untrusted",          0},
};
// clang-format on

static_assert(codeRows.size() == static_cast<std::size_t>(Code::Untrusted) + 1);

const CodeRow& rowOf(Code code)
{
    return *std::ranges::find(codeRows, code, &CodeRow::code);
}

} // namespace

std::string_view nameOf(Code code)
{
    return rowOf(code).name;
}

int statusOf(Code code)
{
    return rowOf(code).status;
}

Code codeOfAnswer(int status, std::string_view name, std::string_view sentence)
{
    const auto named = std::ranges::find(codeRows, name, &CodeRow::name);
    if (!name.empty() && named != codeRows.end())
        return named->code;
    for (const CodeRow& row : codeRows) {
        if (name.empty() && row.status == status && !row.releasedWords.empty() &&
            sentence.find(row.releasedWords) != std::string_view::npos)
            return row.code;
    }
    const int usual = status == 431 ? 413 : status == 417 || status == 501 ? 415 : status;
    const auto general = std::ranges::find(codeRows, usual, &CodeRow::status);
    return general == codeRows.end() ? Code::None : general->code;
}

} // namespace dsmsg
