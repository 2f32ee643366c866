// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rules by which a node with default limits refuses a message. A file is checked with them before any of
// it is sent, and so is a dry run.
#pragma once

#include "core/base/Result.h"
#include "core/client/Types.h"

namespace dsmsg::drafts {

/// Says why a node would refuse `draft` if it arrived at `now`.
Result<void> checkDraft(const client::Draft& draft, UnixTime now);

} // namespace dsmsg::drafts
