// SPDX-License-Identifier: GPL-3.0-or-later
//
// Bounds the inbox cursors that a token creates (messaging/Allowance.h). The leader cannot tell a new cursor
// from a known one without reading, so the node of the client counts, once a second.
#pragma once

#include <map>
#include <set>

#include "core/front/Failure.h"
#include "core/messaging/Store.h"

namespace dsmsg::front {

class CursorAllowance
{
public:
    /// Both arguments outlive this object.
    CursorAllowance(messaging::MessageReader& reader, const Clock& clock)
        : reader_(reader)
        , clock_(clock)
    {
    }

    /// Why the token may not give this inbox a cursor; none: it has one, or may get one.
    std::optional<Failure> admit(const messaging::Token& token, const std::string& inbox);

private:
    Result<void> refresh();
    Result<std::size_t> count(const messaging::Grant& grant, std::size_t enough);

    messaging::MessageReader& reader_;
    const Clock& clock_;

    /// The counts that are cached since `since`.
    struct Tally
    {
        Instant since{};
        std::size_t all = 0;
        std::map<std::pair<std::string, std::string>, std::size_t> covered{}; ///< by token and pattern
        std::set<std::string> arriving{};
        std::map<std::string, std::size_t> arrivingBy{}; ///< by token
    };
    Tally tally_;
};

} // namespace dsmsg::front
