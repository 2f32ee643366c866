// SPDX-License-Identifier: GPL-3.0-or-later
//
// The optional fields of a message, declared once. The log, snapshots, forwarding between nodes, JSON, CBOR,
// the size limits and the OpenAPI description all follow from forEachProperty().
//
// To add a field, add a member to Properties and a line to forEachProperty(), with the next tag and the
// release that adds it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "core/base/Boxed.h"
#include "core/base/Cbor.h"
#include "core/base/Clock.h"
#include "core/base/Releases.h"
#include "core/messaging/jobs/JobOptions.h"

namespace dsmsg::messaging {

/// Names and texts, both UTF-8, in the order of the sender. A name may repeat.
using Headers = std::vector<std::pair<std::string, std::string>>;

/// Bound of all times, in microseconds. With it and the bounds of a correction, a corrected time and the ends
/// of its interval fit 64 bits, whatever a log or a snapshot brings.
inline constexpr std::int64_t timeMax = std::int64_t{1} << 61;

inline constexpr std::size_t headersMax = 256;
inline constexpr std::size_t headerBytesMax = 64 * 1024; ///< of all names and texts of one message
inline constexpr std::int8_t priorityMax = 9;
/// How long after its arrival an id with `briefId` stays known, even if its message is removed. This is
/// longer than nodes retry a request.
inline constexpr Duration briefIdTime = std::chrono::minutes(1);

/// An empty value means that the message does not have the property.
struct Properties
{
    std::optional<Duration> ttl{}; ///< positive
    std::string key{};
    std::optional<UnixTime> at{};
    Headers headers{};
    std::string contentType{};             ///< set: the payload is bytes of that type (Payload.h)
    std::optional<std::int8_t> priority{}; ///< within +-priorityMax; unset for 0
    std::string group{};
    std::string idSpace{}; ///< its id is unique only there; empty: the common space
    bool briefId = false;  ///< its id is needed only until its request is answered
    Boxed<JobOptions> job{}; ///< never with all defaults

    bool hasPredecessors() const { return job && !job->after.empty(); }
    /// Whether it names other jobs, which the leader must look up before it is stored.
    bool namesJobs() const { return job && (!job->after.empty() || !job->flow.empty()); }
    bool operator==(const Properties&) const = default;
};

struct Property
{
    std::uint64_t tag = 0;     ///< in the log and between nodes; never reused
    std::string_view name;     ///< in JSON and CBOR; empty: clients see it inside the payload
    Release since = Release::V0_1;
    std::string_view description;

    /// False for a property that readers never see, such as one that concerns only the sending request.
    constexpr bool isShown() const { return !name.empty() && name != "brief_id"; }
    /// False for the three properties that earlier formats hold in fixed positions.
    constexpr bool isTagged() const { return tag > 3; }
};

/// Calls `visit(property, pointer to member)` for each property, ascending by tag.
constexpr void forEachProperty(auto&& visit)
{
    // clang-format off
    visit(Property{1, "ttl", Release::V0_1, "Seconds from the message's arrival until it is removed"}, &Properties::ttl);
    visit(Property{2, "key", Release::V0_2, "A queue keeps the order of messages with the same key"}, &Properties::key);
    visit(Property{3, "at", Release::V0_2, "The earliest time when a queue hands out the job"}, &Properties::at);
    visit(Property{4, "headers", Release::V1_0, "Names and string values; a repeated name has an array of strings"}, &Properties::headers);
    visit(Property{5, "", Release::V1_0, ""}, &Properties::contentType);
    visit(Property{6, "priority", Release::V1_0, "From -9 to 9; a queue hands out higher priorities first"}, &Properties::priority);
    visit(Property{7, "group", Release::V1_0, "Within one priority of a queue, the groups take turns"}, &Properties::group);
    visit(Property{8, "id_space", Release::V1_0, "Ids are unique within one id space. A token that has a space sends in it"}, &Properties::idSpace);
    visit(Property{9, "brief_id", Release::V1_0, "The sender will not resend this message later, so its id is forgotten once the message is removed and a minute old"}, &Properties::briefId);
    visit(Property{10, "job", Release::V1_1, "Queue options for this one job"}, &Properties::job);
    // clang-format on
}

template <class Value>
bool isSet(const Value& value)
{
    if constexpr (requires { value.empty(); })
        return !value.empty();
    else
        return static_cast<bool>(value);
}

/// Whether any tagged property (Property::isTagged()) is set.
bool hasTagged(const Properties& properties);
Need needOf(const Properties& properties);
/// Takes the name, the reference and the summary off a job, for a cluster that cannot store them yet.
void dropLabels(Properties& properties);

/// Bytes of the texts of the tagged properties.
std::size_t taggedBytes(const Properties& properties);

/// Encoded properties, checked and not copied. The state machine reads only those that are named here.
struct PropertiesView
{
    std::optional<Duration> ttl;
    std::string_view key;
    std::optional<UnixTime> at;
    std::string_view contentType;
    std::int8_t priority = 0;
    std::string_view group;
    std::string_view idSpace;
    bool briefId = false;
    std::string_view job;      ///< for jobOptionsIn(); empty: it has none
    std::string_view encoded;  ///< for readProperties(); empty in the formats with fixed places
    std::size_t bytes = 0;     ///< as taggedBytes()
};

inline std::size_t taggedBytes(const PropertiesView& view)
{
    return view.bytes;
}

JobOptions jobOptionsIn(const PropertiesView& view);

/// A CBOR map from tags to values, of the properties that are set.
void writeProperties(CborWriter& writer, const Properties& properties);
/// These two decode the map, and fail the reader at an unknown tag or a value out of its range. `data` is the
/// reader's buffer.
Properties readProperties(CborReader& reader);
PropertiesView viewProperties(CborReader& reader, std::string_view data);

} // namespace dsmsg::messaging

extern template class dsmsg::Boxed<dsmsg::messaging::JobOptions>;
