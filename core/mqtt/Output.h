// SPDX-License-Identifier: GPL-3.0-or-later
//
// The outgoing side of a connection. Packets are gathered, and written together when the broker serves it.
#pragma once

#include "core/http/ResponseStream.h"

namespace dsmsg::mqtt {

struct Output
{
    static constexpr std::size_t writableBytes = std::size_t{64} * 1024;

    http::StreamWriter* writer = nullptr; ///< null: the socket is gone
    std::string bytes;                    ///< encoded packets that `writer` has not got yet

    /// Whether another message may be appended. Replies are appended regardless.
    bool isWritable() const { return writer != nullptr && bytes.size() + writer->unsent() < writableBytes; }
};

} // namespace dsmsg::mqtt
