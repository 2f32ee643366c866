// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tokens of a restored or recovered cluster. They may have been revoked since, so the operator can leave
// them out. A cluster without tokens would be open, and one without a permanent administrator breaks the rule
// of messaging/Access.h. So the last such administrator is replaced by a lock: a token that has no secret.
#pragma once

#include <string>
#include <vector>

#include "core/base/Result.h"
#include "core/messaging/Access.h"

namespace dsmsg::storage {

/// The tokens to leave out.
struct UnwantedTokens
{
    bool all = false;
    std::vector<std::string> names;
};

struct RestoredTokens
{
    std::vector<messaging::Token> kept; ///< ascending by name, with the lock if there is one
    std::vector<std::string> leftOut;
    std::string lock; ///< its name, if no permanent administrator is kept; else empty

    bool isOpen() const { return messaging::Access(kept).open(); }
};

bool isLock(const messaging::Token& token);

/// Splits `found` into the tokens to keep and to leave out. Refused: an unwanted name has no token.
Result<RestoredTokens> chooseTokens(const std::vector<messaging::Token>& found,
                                    const UnwantedTokens& unwanted);

} // namespace dsmsg::storage
