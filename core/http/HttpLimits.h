// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every bound of the HTTP side in one place, with its default. Whatever a
// client can make grow has a line here.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>

#include "core/front/Limits.h"

namespace dsmsg::http {

/// The largest body of a request that carries no messages.
inline constexpr std::size_t commandBytesMax = std::size_t{8} << 20;

/// The limit on bodies that admits the largest payload in base64, with its headers.
constexpr std::size_t bodyBytesFor(std::size_t payloadBytes)
{
    return std::max(commandBytesMax, payloadBytes + payloadBytes / 2);
}

struct HttpLimits : front::Limits
{
    std::size_t headerBytesMax = 16 * 1024; ///< request line and header fields together; beyond: 431
    std::size_t headerFieldsMax = 100;      ///< number of header fields; beyond: 431
    std::size_t bodyBytesMax = bodyBytesFor(payloadBytesMax); ///< beyond: 413, before the body is read
    std::size_t queryPairsMax = 32;         ///< parameters of one query; beyond: 400
    std::size_t pipelinedMax = 64;          ///< requests of one connection in flight; beyond: not read yet
    std::size_t writeBufferBytesMax = 1u
                                      << 20; ///< answers a client has not taken; beyond: not read any further
    std::size_t batchMessagesMax = 10'000;   ///< of one /send/batch or one pub frame; beyond: 413
    std::uint32_t pageMax = 1000;                      ///< messages of one page
    std::size_t pageBytesMax = 16u << 20;         ///< a page's body ends after the message that passes this
    std::size_t streamBufferBytesMax = 64 * 1024; ///< written and not taken by a subscriber; beyond, it waits
    std::size_t wsWindow = 8192;                  ///< unanswered messages of a WebSocket; beyond: rejected
    std::size_t wsWindowBytesMax = 16u << 20;     ///< payload of those, unless it is one alone; same
    std::size_t wsFrameBytesMax = 8u << 20;       ///< one message of a WebSocket; beyond: closed, 1009
    std::size_t wsWriteBufferBytesMax = 8u << 20; ///< written and not taken by a WebSocket; beyond: cut off
    std::size_t wsSubscriptionsMax = 64;          ///< of one WebSocket; beyond: refused
    std::uint64_t wsCreditMax = 1u << 20;         ///< of one subscription; what is given beyond is forgotten
    std::size_t observersMax = 64;                ///< of /observe; beyond: 503
    std::size_t observedEventsMax = 500; ///< events that an observer gets at once; the rest a moment later
    std::size_t historyRowsMax = 2000;   ///< rows of one answer of /observe/history
    std::uint32_t jsonDepthMax = 256;    ///< nesting; beyond: 400
    Milliseconds headerTimeMax =
        std::chrono::seconds(10); ///< from a request's first byte to the end of its head
    Milliseconds bodyTimeMax = std::chrono::seconds(60); ///< from the end of the head to the end of the body
    Milliseconds idleTimeMax = std::chrono::seconds(60); ///< without a byte in either direction
    Milliseconds heartbeatTime = std::chrono::seconds(15); ///< a stream is silent no longer than this
    Milliseconds stallTimeMax =
        std::chrono::seconds(30); ///< a stream whose client takes nothing is ended after this
    Milliseconds wsPingInterval = std::chrono::seconds(10); ///< a WebSocket that is silent is asked
    Milliseconds wsSilenceMax = std::chrono::seconds(30);   ///< and cut off when nothing comes
    Milliseconds lingerTimeMax =
        std::chrono::seconds(2); ///< a refused client may go on sending before the reset
    Milliseconds turnTimeMax =
        std::chrono::seconds(5); ///< the longest wait behind other requests of one address; beyond: 503
};

} // namespace dsmsg::http
