// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks the signature of a request by the row of its kind.
#pragma once

#include "core/base/Clock.h"
#include "core/base/Result.h"
#include "core/signing/Kind.h"
#include "core/signing/Parts.h"

namespace dsmsg::signing {

/// The key that has signed the request, or why none has, in a text without secrets. An empty secret is
/// ignored. Without `publicUrl`, a signed address is taken from the request.
Result<std::string> verify(const Kind& kind, std::span<const std::string_view> secrets, UnixTime now,
                           const Parts& request, std::string_view publicUrl);

} // namespace dsmsg::signing
