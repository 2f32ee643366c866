// SPDX-License-Identifier: GPL-3.0-or-later
//
// The receivers of webhooks. Notation.h explains the notation.
#pragma once

#include <string_view>

namespace dsmsg::api::openapi::schemas {

inline constexpr std::string_view endpoints = R"schema(
FixedHeaders = {headers?: map<text> "sent with each request, up to 8 KiB; replaces all earlier headers"}
NewEndpoint = exactly{...EndpointCreationOptions, ...GivenEndpoint, ...FixedHeaders, ...GivenEndpointRule}
EndpointChange = exactly{...GivenEndpoint?, ...FixedHeaders, ...GivenEndpointRule?, ...EndpointChangeOptions}
Endpoint = {name queue: text, ...ShownEndpoint, header_names: text[], overlap_ends: num|null, ...ShownEndpointRule, warning?: text "after a change: the secret is short"}
EndpointWithSecret = {...Ok, ...Endpoint, secret: text}
EndpointState = {state: 'active'|'failing'|'paused'|'disabled', ...EndpointHealth}
EndpointStatus = {...Endpoint, ...QueueCounts, ...EndpointState}
EndpointsQuery = {...Limit, prefix? after?: text, search?: text "a part of the name, instead of prefix",
    sort?: 'name'|'worst'|'ready'|'dead' "worst: the disabled first, then those that fail or have dead events",
    offset?: int "for paging with any sort other than name"}
Destination = {name url sign: text, secrets: text[] "the current one first", headers: map<text>, pass_headers: text[]}
AttemptsQuery = {...Limit, after?: text "next of the previous page", failed?: bool, ...JobName}
EndpointAttempt = {seq: int, msg_id topic: text, id_space: text|null, state: JobState|'cancelled'|'purged'|'done' "of the event, now",
    due: num|null, ...AttemptFacts, answer: ShownAnswer|null}
Replay = exactly{...JobName, failed?: bool "only the dead events, and those that wait for a retry", since? until?: num}
)schema";

} // namespace dsmsg::api::openapi::schemas
