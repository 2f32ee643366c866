// SPDX-License-Identifier: GPL-3.0-or-later
//
// The outgoing side of a connection. Packets are gathered, and written together when the broker serves it.
#pragma once

#include "core/front/shares/BufferBudget.h"
#include "core/http/ResponseStream.h"

namespace dsmsg::mqtt {

struct Output
{
    static constexpr std::size_t writableBytes = std::size_t{64} * 1024;

    explicit Output(front::BufferBudget& budget)
        : share(budget)
    {
    }

    http::StreamWriter* writer = nullptr; ///< null: the socket is gone
    std::string bytes;                    ///< encoded packets that `writer` has not got yet
    front::BufferBudget::Share share;     ///< of the last large message, until the client has read it
    bool lacksBuffer = false;             ///< a large message waits for other clients to read theirs

    /// Whether another message may be appended. Replies are appended regardless.
    bool isWritable() const { return writer != nullptr && bytes.size() + writer->unsent() < writableBytes; }
    /// Whether a message of that size may be appended now. If so, it counts against the budget.
    bool admits(std::size_t messageBytes)
    {
        if (!isWritable())
            return false;
        lacksBuffer = !share.resize(messageBytes);
        return !lacksBuffer;
    }
    void releaseIfRead()
    {
        if (writer == nullptr || isWritable())
            share.release();
    }
};

} // namespace dsmsg::mqtt
