// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which messages are a token's own data. A message does not name its token, so the rights decide. A recipient
// is the token's own if it both sends and reads there, and no right of anybody else names it. So are the
// topics that its endpoints may get, unless somebody else reads them by name. A right to all names names
// none.
#pragma once

#include "core/messaging/Access.h"

namespace dsmsg::messaging {

/// The recipients that may be the token's own. Those where it also sends are given as rights to send or to
/// publish, and those where others send to it as rights to read or to subscribe.
std::vector<Grant> namesOf(const Token& token);

/// Those of namesOf() that are nobody else's. It reads the rights of all tokens, users and hooks but
/// `except`.
std::vector<Grant> namesOfNobodyElse(std::vector<Grant> names, const Access& access,
                                     std::string_view except = {});

/// A token that may read exactly the messages to these names, and those to all.
Token readerOf(std::vector<Grant> names);

} // namespace dsmsg::messaging
