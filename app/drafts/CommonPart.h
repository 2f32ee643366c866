// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the messages of a file have in common, unless one of them says something else.
#pragma once

#include "core/client/Types.h"

namespace dsmsg::drafts {

/// `draft` with the members and headers of `common` that it has not got. Its id then is that of `common`, "-"
/// and `number`, which is its line: so a file that is sent twice, or half and then whole, is stored once.
client::Draft completed(client::Draft draft, const client::Draft& common, const QString& number);

} // namespace dsmsg::drafts
