// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the parameter or the member "filter" of a request.
#pragma once

#include "core/api/json/ArgumentReader.h"
#include "core/http/Query.h"
#include "core/messaging/topics/TopicFilter.h"

namespace dsmsg::api {

/// Reads the query's filter. A level of a single space means "+", which query decoding turns into a space.
std::optional<Refusal> readFilter(const http::Query& query, std::vector<messaging::TopicFilter>& filters);
/// A null or absent value leaves `filter` empty.
std::optional<Refusal> readFilter(const JsonValue& value, std::optional<messaging::TopicFilter>& filter);

} // namespace dsmsg::api
