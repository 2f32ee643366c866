// SPDX-License-Identifier: GPL-3.0-or-later
//
// Route::rules for sending and reading messages, in CommonMark.
#pragma once

#include <string_view>

namespace dsmsg::api::openapi::rules {

inline constexpr std::string_view send = R"rules(
- An answer of 503 has an `outcome`. `rejected`: not stored. `unknown`: in the log, but not confirmed within
  `--write-timeout`; retry with the same `msg_id`. `committed`: stored on a majority, but not on the larger
  quorum that was asked for.
- Without `msg_id`, the header `Idempotency-Key` is the id. A batch with that header needs every `msg_id`.
- An id that belongs to another message gets 409, even after that message was removed. A repeat has the same
  recipient, sender and payload, and the same key, group, priority, job name and unique name. Headers and
  times may differ. With `keep_first`, only the recipient must be the same.
- 507 `no_room`: the recipient's needed messages fill the room or a quota. This attempt stored nothing. A
  resend of a stored message is refused, too, so retry later with the same `msg_id`.
- A `ttl` that ends before the message is due gets 400.
- Numbers are accepted as `sender`, `recipient`, `msg_id`, `key` and `group`, and a number in quotes as `ts`.
- A message has up to 256 headers, with 65 536 bytes of names and values together. A name has 1 to 256 bytes
  and is case-sensitive. `[["a","1"],["b","2"]]` keeps an exact order.
- The body may be compressed (`gzip`, `deflate`), be UTF-16, or begin with a byte-order mark.
- `leader_url` is left out when the client came through a proxy or a mapped port.
)rules";

inline constexpr std::string_view batch = R"rules(
Accepts up to `--max-batch` messages. Some may be stored and others not; the answer is 200 if at least one is
acknowledged. A malformed body stores nothing. A malformed line of NDJSON affects only itself. A message that
does not fit the room has the `reason_code` `no_room`; if all have it, the answer is 507. If a message has
`job.after`, the batch is a graph, as for `/send/graph`.
)rules";

inline constexpr std::string_view graph = R"rules(
Like `/send/batch`, but atomic: one log entry stores all messages, or none. The answer comes when a majority
has that entry, even in `async` mode; `ack=all` is refused. After a refusal, every result has the same reason.

- 400: a cycle, or an id in `job.after` that is unknown or no longer kept, or more than 200 000 such ids. Also
  a unique job between two others.
- 403: the token may not see the result of a predecessor.
- 409: an id belongs to another message.
)rules";

inline constexpr std::string_view read = R"rules(
- Continue with the last `next_after` or `next_before`, until it does not change. A page may be short or empty
  before the end: a filtered search stops after some work, and a page after 16 MiB. An empty page to a request
  without a position may have null as its next position; repeat that request.
- `before` cannot be used with `after` or `wait`. `msg_id` cannot be used with a position, a filter or `wait`.
  `advance` has no effect with `before` or `msg_id`.
- `beyond_end` comes only with `wait`.
- The page includes every message that was acknowledged before the request. A node that cannot confirm this
  within 5 s answers 503. `local` needs no leader. `leader` trusts a leader that may have been deposed.
- A node that was removed or is joining answers 503, also with `local`.
)rules";

inline constexpr std::string_view removal = R"rules(
Removes the message from all nodes. Its id stays known. 409: the message has no `delivery_seq` yet; retry
after the ordering window. Its bytes stay on disk until they are overwritten, and earlier backups have them.
So change a password that was sent by mistake.
)rules";

inline constexpr std::string_view intake = R"rules(
The answer comes when a majority has the message on disk, and is never a redirect.

- The id is the first of `?msg_id=`, `ce-id`, `webhook-id`, `Idempotency-Key` and the id of a known webhook
  source, or else a new UUID.
- An id that belongs to another message gets 409. But if two CloudEvents sources use one id, the second is
  stored as `source id`. The delivery of a known source to a second recipient is stored as `recipient id`.
- A token without `as:` for `ce-source` sends under its own name, with the id `source id`.
- A JSON body becomes the payload unchanged. Any other body is shown as `{"content_type","text"}`, with
  `base64` instead if it is binary, or with `json` for JSON of another type. The node stores the bytes, and
  the payload limit applies to them.
- The request's headers become headers of the message, with names in lower case. The node omits connection,
  proxy and body headers, cookies, and credentials: `Authorization`, `X-Api-Key`, names with `secret`, and
  names that end in `token`.
- A `Content-Type` that is not a media type is replaced by `application/json` or `application/octet-stream`.
- This route checks no signature. It answers a signed `url_verification` with the `challenge`.
)rules";

inline constexpr std::string_view events = R"rules(
- Continue at any node with the last `id`. No message is lost or repeated. An `id` that does not fit `order`
  gets 400.
- `data` is the message on one line: line breaks between the tokens of a payload become spaces.
- A comment comes at least every `--stream-heartbeat`. Its `id` moves on even if no message matches.
- A slow subscriber is served from disk. The node closes a connection that reads nothing for
  `--stream-stall-timeout`.
- A node that is cut off or far behind for 6 s, or four election timeouts if that is longer, sends the event
  `ended`, closes the stream, and refuses new ones. `consistency=local` prevents that.
- An `EventSource` gives up after any status but 200. So it gets 200 and a comment where other clients get
  503, and reconnects after 3 s.
- The header `X-Dsmsg-Cluster-Id` names the cluster. `beyond_end` is sent only if the request has a
  `cluster_id`, which may be empty.
)rules";

inline constexpr std::string_view webSocket = R"rules(
- Frames are JSON text. The subprotocol `dsmsg.cbor` uses CBOR with the same fields. Payloads are then byte
  strings that contain JSON, and a client's maps and arrays need a definite length.
- At most `--ws-window` messages and 16 MiB may wait for their answer; more are `rejected`. Results come in
  any order. When the connection breaks, send the unanswered messages again with the same ids.
- A connection has up to 64 subscriptions. The node sends no message without credit.
- A node that is cut off or far behind refuses a `sub`, or ends it as it ends `/events`, with an `error` frame.
- The node pings after 10 s of silence, and closes after 30 s, or when 8 MiB of answers are unread.
- Close codes: 1001, the node stops; 1003, text instead of binary or the reverse; 1007, not an object; 1008, a
  message took over 60 s; 1009, a frame is too large.
)rules";

} // namespace dsmsg::api::openapi::rules
