// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks the signature of a request by the row of messaging::hookKinds() that its hook names.
#pragma once

#include <string>

#include "core/api/Names.h"
#include "core/messaging/Hook.h"

namespace dsmsg::api {

/// Why the signature is not valid for this hook, in a text without secrets; empty: it is valid.
std::string flawOfSignature(const messaging::Hook& hook, const Request& request, UnixTime now);

} // namespace dsmsg::api
