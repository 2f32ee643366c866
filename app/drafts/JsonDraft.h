// SPDX-License-Identifier: GPL-3.0-or-later
//
// A message of an imported JSON file. It has the members of a line of NDJSON, and may have `content_type` as
// a table does, and `clock` as POST /send and the output of a dry run do.
#pragma once

#include "core/base/Result.h"
#include "core/client/Types.h"

namespace dsmsg::drafts {

Result<client::Draft> readJsonDraft(const QByteArray& text);

} // namespace dsmsg::drafts
