// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/BulkQueue.h"

#include <algorithm>
#include <utility>

#include "core/net/RaftCodec.h"
#include "core/net/Sizes.h"

namespace dsmsg::net {

namespace {

std::size_t bytesOf(const Frame& frame)
{
    const auto* message = std::get_if<raft::Message>(&frame);
    return message != nullptr ? messageSizeHint(*message) : std::get<OpaqueFrame>(frame).bytes.size();
}

} // namespace

bool BulkQueue::isBulk(const Frame& frame)
{
    const auto* message = std::get_if<raft::Message>(&frame);
    if (message == nullptr)
        return std::holds_alternative<OpaqueFrame>(frame);
    return std::holds_alternative<raft::AppendEntries>(*message) ||
           std::holds_alternative<raft::InstallSnapshot>(*message);
}

void BulkQueue::add(const Frame& frame)
{
    const auto* message = std::get_if<raft::Message>(&frame);
    if (full() || (message != nullptr && repeats(*message)))
        return;
    waitingBytes_ += bytesOf(frame);
    waiting_.push_back(frame);
}

/// Whether `message` is a needless probe or resend. Raft suspects a loss when a peer answers a heartbeat but
/// not the bulk before it. While this queue is not empty, the heartbeat has merely overtaken the bulk. After
/// a real loss, Raft repeats the message at the next answer.
bool BulkQueue::repeats(const raft::Message& message)
{
    if (const auto* snapshot = std::get_if<raft::InstallSnapshot>(&message))
        return !empty() && snapshot->chunk.empty() && !snapshot->finished;
    const auto& append = std::get<raft::AppendEntries>(message);
    if (append.entries.empty())
        return !empty() && !raft::isRegressionProbe(append);
    const std::pair first(append.term, append.entries.front()->index);
    return std::exchange(newest_, first) == first && !empty();
}

ScatteredBytes BulkQueue::next()
{
    if (!cut_.empty())
        return nextPart();
    const Frame frame = std::move(waiting_.front());
    waiting_.pop_front();
    waitingBytes_ -= bytesOf(frame);
    cut_ = ScatteredBytes(frame);
    cutAt_ = 0;
    // A small excess is not worth a second part: most frames are a full batch plus its framing.
    if (cut_.size() <= partBytes + partBytes / 4)
        return std::exchange(cut_, {});
    if (cut_.size() <= frameBytesMax)
        return nextPart();
    cut_ = {};
    return {};
}

ScatteredBytes BulkQueue::nextPart()
{
    const std::size_t size = std::min(partBytes, cut_.size() - cutAt_);
    ScatteredBytes part = cut_.part(cutAt_, size);
    cutAt_ += size;
    if (cutAt_ == cut_.size())
        cut_ = {};
    return part;
}

} // namespace dsmsg::net
