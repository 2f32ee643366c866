// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace dsmsg {

/// 256 random bits, with a prefix that scanners for leaked secrets can recognize:
/// "dsmsg_" and 43 characters of base64url.
std::string newSecret();
/// A secret in the format of Standard Webhooks: "whsec_" and base64.
std::string newWebhookSecret();

} // namespace dsmsg
