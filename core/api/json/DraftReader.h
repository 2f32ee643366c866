// SPDX-License-Identifier: GPL-3.0-or-later
//
// From the JSON of a client to a message the node can take: types and defaults of API.md, Messages.
#pragma once

#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include "core/api/Names.h"
#include "core/base/Json.h"
#include "core/node/Gateway.h"

namespace dsmsg::api {

enum class DraftForm : std::uint8_t
{
    Sent,
    /// A stored message. `original_ts`, if there, is the client's time; what its cluster has added is
    /// ignored.
    Replicated,
    Unaddressed, ///< the recipient may be missing, because the request names it elsewhere
};

/// Fills `draft` from one JSON object. After a refusal, `draft` must not be used.
std::optional<Refusal> readDraft(std::string_view json, DraftForm form, const HttpLimits& limits,
                                 replica::Draft& draft);

/// Reads the member `job` of a message.
std::optional<Refusal> readJobOptions(std::string_view object, const HttpLimits& limits,
                                      replica::Draft& draft);

/// The refusal of a member that no message has. It names the member that the sender has probably meant.
Refusal unknownInMessage(std::string_view name);
/// False: the number is missing, or no priority.
bool setPriority(std::optional<std::int8_t>& priority, std::optional<double> number);

inline constexpr const char* recipientMissing =
    "recipient is missing; name a queue, an inbox or a topic, or \"all\" for every inbox";
// These error texts follow the name of the member.
inline constexpr const char* jobComplaint = R"( must be an object of options, such as {"name":"resize"})";
inline constexpr const char* priorityComplaint = " must be a whole number from -9 to 9";
inline constexpr const char* headersComplaint =
    R"( must be an object of names and UTF-8 strings, such as {"trace":"1"})";

/// `json` is one valid JSON value; empty stands for the empty string.
void setJsonPayload(replica::Draft& draft, std::string_view json);

/// One message of many; a bad one does not spoil the others.
using DraftOrRefusal = std::variant<replica::Draft, Refusal>;
/// Sets `out` to what each element is of the array with which `text` begins; stops after one more than a
/// batch may hold. Returns what an ArrayReader does.
std::size_t readDrafts(std::string_view text, const HttpLimits& limits, std::vector<DraftOrRefusal>& out);

} // namespace dsmsg::api
