// SPDX-License-Identifier: GPL-3.0-or-later
//
// Defaults that the messages of a file share.
#pragma once

#include "core/client/Types.h"

namespace dsmsg::drafts {

/// Fills in the members and headers that `draft` lacks from `common`. The default id is that of `common`, "-"
/// and `number`, which is the line. So a file that is sent twice, or half and then whole, is stored once.
client::Draft completed(client::Draft draft, const client::Draft& common, const QString& number);

} // namespace dsmsg::drafts
