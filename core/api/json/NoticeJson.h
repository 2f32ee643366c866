// SPDX-License-Identifier: GPL-3.0-or-later
//
// The notices of a feed, alike in pages, streams and frames (API.md, Positions).
#pragma once

#include "core/front/feed/FeedNotices.h"

namespace dsmsg::api {

/// Each overload writes its notice as one object. `Writer`: JsonWriter or CborBodyWriter.
template <class Writer>
void writeNotice(Writer& json, const front::Gap& gap);
template <class Writer>
void writeNotice(Writer& json, const front::Renumbered& renumbered);
template <class Writer>
void writeNotice(Writer& json, const front::BeyondEnd& beyond);

} // namespace dsmsg::api
