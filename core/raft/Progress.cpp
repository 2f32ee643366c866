// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/raft/Progress.h"

#include <algorithm>
#include <utility>

namespace dsmsg::raft {

bool Progress::maySend(std::size_t messagesMax, std::size_t bytesMax) const
{
    if (refusesForSpace || logReadPending)
        return false;
    if (state_ != State::Replicate)
        return !probing_;
    return inflight_.size() < std::min(messagesMax, window_) && inflightBytes_ < bytesMax;
}

void Progress::sent(LogIndex last, std::size_t bytes)
{
    if (state_ == State::Probe) {
        probing_ = true;
        return;
    }
    if (last < next_)
        return;
    next_ = last.next();
    inflight_.push_back({last, bytes});
    inflightBytes_ += bytes;
}

bool Progress::acknowledged(LogIndex match)
{
    heardSinceCheck_ = true;
    forgetful = forgetful && match <= lateThrough_;
    const bool news = match > match_;
    if (news && window_ <= SIZE_MAX / 2)
        window_ *= 2;
    match_ = std::max(match_, match);
    probing_ = false;
    if (state_ != State::Replicate) {
        state_ = State::Replicate;
        next_ = match_.next();
        return news;
    }
    next_ = std::max(next_, match_.next());
    leaveWindow(match_);
    return news;
}

bool Progress::refused(LogIndex rejected, LogIndex next)
{
    // A refusal at or below the acknowledged index is late, or the follower lost data. Backtracking cannot
    // help.
    const bool stale = rejected <= match_ || (state_ != State::Replicate && rejected.next() != next_);
    if (stale)
        return false;
    if (state_ == State::Replicate)
        window_ = 1;
    restart();
    next_ = std::max(next, match_.next());
    return true;
}

void Progress::restart()
{
    state_ = State::Probe;
    // With no match known the search goes on where it stands: a probe at 0 would match and send the whole log
    // again.
    if (match_)
        next_ = match_.next();
    inflight_.clear();
    inflightBytes_ = 0;
    probing_ = false;
    logReadPending = false;
    snapshotReadPending = false;
    lastPiece_.reset();
}

void Progress::setBack(LogIndex next, LogIndex lateThrough)
{
    restart();
    match_ = {};
    next_ = next;
    lateThrough_ = lateThrough;
    quickRoundAt_.reset();
    roundTarget_ = {};
}

void Progress::startSnapshot()
{
    restart();
    state_ = State::Snapshot;
    snapshot = {};
}

void Progress::askedForPosition()
{
    probing_ = true;
    if (lastPiece_)
        lastPiece_->mayBeLost = true;
}

bool Progress::wantsPiece(std::uint64_t position, Instant now)
{
    constexpr Duration timeoutMax = std::chrono::seconds(8);
    const bool isAgain = lastPiece_ && lastPiece_->position == position;
    if (snapshotReadPending || (isAgain && (!lastPiece_->mayBeLost || now < lastPiece_->overdueAt)))
        return false;
    const Duration took = lastPiece_ ? now - lastPiece_->firstAt : Duration::zero();
    lastPiece_ = Piece{position, isAgain ? lastPiece_->firstAt : now, now + std::min(2 * took, timeoutMax)};
    snapshotReadPending = true;
    return true;
}

void Progress::snapshotInstalled(LogIndex index)
{
    restart();
    heardSinceCheck_ = true;
    match_ = std::max(match_, index);
    next_ = match_.next();
    state_ = State::Replicate;
}

void Progress::measureCatchUp(LogIndex leaderLast, Instant now, Duration roundMax)
{
    if (roundTarget_ && match_ < roundTarget_)
        return;
    if (match_ >= leaderLast || (roundTarget_ && now - roundStart_ <= roundMax))
        quickRoundAt_ = now;
    roundTarget_ = leaderLast;
    roundStart_ = now;
}

bool Progress::checkIsDue(Instant now, Duration interval)
{
    if (now < nextCheck_)
        return false;
    nextCheck_ = now + interval;
    return true;
}

bool Progress::quietSinceLastCheck()
{
    return !std::exchange(heardSinceCheck_, false);
}

void Progress::leaveWindow(LogIndex through)
{
    while (!inflight_.empty() && inflight_.front().last <= through) {
        inflightBytes_ -= inflight_.front().bytes;
        inflight_.pop_front();
    }
}

} // namespace dsmsg::raft
