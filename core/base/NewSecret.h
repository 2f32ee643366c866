// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace dsmsg {

/// 256 bits that nobody can guess, written for people and for programs that look for leaked secrets:
/// "dsmsg_" and 43 characters of base64url.
std::string newSecret();
/// The same as Standard Webhooks write it: "whsec_" and base64.
std::string newWebhookSecret();

} // namespace dsmsg
