// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/QueueView.h"

#include <algorithm>

namespace dsmsg::replica {

namespace {

using messaging::Job;
using messaging::JobState;

constexpr std::size_t lineMax = 1000;       ///< known of one line behind its head
constexpr std::size_t linesMax = 1'000'000; ///< of all lines; beyond it each keeps one
constexpr int pagesPerLook = 16;
constexpr std::uint32_t pageMessages = 512;
constexpr std::uint32_t firstPageMessages = 64; ///< twice as many with each further page
constexpr std::size_t pageBytes = 1u << 20;

std::uint64_t keyOf(const messaging::Message& message)
{
    return message.key.empty() ? 0 : messaging::hashOf(message.key);
}

} // namespace

QueueView::QueueView(std::string name, const messaging::Queue* queue, UnixTime now)
    : name_(std::move(name))
    , now_(now)
{
    if (queue == nullptr)
        return;
    deadHold_ = queue->rule.deadHold;
    seen_ = queue->through;
    for (const auto& [key, from] : queue->lines) {
        Line& line = lines_[key];
        line.cut = line.noted = true;
        line.known = from.previous();
        needy_.insert(key);
    }
    for (const auto& [seq, job] : queue->jobs)
        changed(job);
}

bool QueueView::hasRoom(const Line& line) const
{
    return line.waiting.size() < (waiting_ < linesMax ? lineMax : 1);
}

void QueueView::place(Seq seq, std::uint64_t key, UnixTime due)
{
    if (due > now_) {
        delays_[seq] = {due, key};
        dues_.insert({due, seq});
    } else {
        ready_[seq].key = key;
    }
}

void QueueView::unplace(Seq seq)
{
    ready_.erase(seq);
    if (const auto delay = delays_.find(seq); delay != delays_.end()) {
        dues_.erase({delay->second.first, seq});
        delays_.erase(delay);
    }
}

/// The queue state learns of a line when its position reaches the line's first message.
void QueueView::note(Line& line, std::uint64_t key, Seq seq)
{
    if (!std::exchange(line.noted, true))
        unnoted_.insert({seq, key});
}

/// Adds a message that the queue state does not know, after all known ones.
void QueueView::found(const std::shared_ptr<const messaging::StoredMessage>& message)
{
    const Seq seq = message->seq;
    const UnixTime due = message->message.at.value_or(UnixTime::min());
    const std::uint64_t key = keyOf(message->message);
    if (key == 0) {
        place(seq, 0, due);
    } else {
        Line& line = lines_[key];
        note(line, key, seq);
        if (line.cut)
            return;
        if (!hasRoom(line)) {
            line.cut = true;
            line.known = seq.previous();
            return;
        }
        enter(line, {seq, due});
        arrange(key);
    }
    if (const auto ready = ready_.find(seq); ready != ready_.end())
        ready->second.message = message;
}

void QueueView::enter(Line& line, const Waiting& message)
{
    auto later = line.waiting.end();
    if (!line.waiting.empty() && line.waiting.back().seq >= message.seq)
        later = std::ranges::lower_bound(line.waiting, message.seq, {}, &Waiting::seq);
    if (later != line.waiting.end() && later->seq == message.seq)
        return;
    line.waiting.insert(later, message);
    ++waiting_;
}

std::optional<std::uint64_t> QueueView::leave(Seq seq)
{
    const auto known = keys_.find(seq);
    if (known == keys_.end())
        return std::nullopt;
    const std::uint64_t key = known->second;
    Line& line = lines_[key];
    keys_.erase(known);
    if (line.leased == seq)
        line.leased.reset();
    if (line.head == seq)
        line.head.reset();
    line.dead.erase(seq);
    const auto waiting = std::ranges::lower_bound(line.waiting, seq, {}, &Waiting::seq);
    if (waiting != line.waiting.end() && waiting->seq == seq) {
        line.waiting.erase(waiting);
        --waiting_;
    }
    return key;
}

void QueueView::arrange(std::uint64_t key)
{
    Line& line = lines_[key];
    const bool overtaken = line.head && !line.waiting.empty() && line.waiting.front().seq < *line.head;
    const bool heldUp = line.head && !line.dead.empty() && *line.dead.begin() < *line.head;
    if (line.head && (line.leased || overtaken || heldUp)) {
        const Seq head = *line.head;
        const auto delay = delays_.find(head);
        enter(line, {head, delay == delays_.end() ? UnixTime::min() : delay->second.first});
        unplace(head);
        line.head.reset();
    }
    const bool mayGoOn = !line.head && !line.leased && !line.waiting.empty() &&
                         (line.dead.empty() || *line.dead.begin() > line.waiting.front().seq);
    if (mayGoOn) {
        const Waiting next = line.waiting.front();
        line.waiting.pop_front();
        --waiting_;
        line.head = next.seq;
        keys_[next.seq] = key;
        place(next.seq, key, next.due);
    }
    if (line.busy() || !line.cut)
        needy_.erase(key);
    else
        needy_.insert(key);
    if (!line.busy() && !line.cut && !line.noted)
        lines_.erase(key);
}

void QueueView::settled(Seq seq)
{
    unplace(seq);
    if (const auto key = leave(seq))
        arrange(*key);
}

/// Updates the view to the new state of a job.
void QueueView::changed(const Job& job)
{
    unplace(job.seq);
    leave(job.seq);
    if (job.key == 0) {
        if (job.state == JobState::Waiting)
            place(job.seq, 0, job.at);
        return;
    }
    Line& line = lines_[job.key];
    if (job.state == JobState::Leased)
        line.leased = job.seq;
    else if (job.state == JobState::Waiting)
        enter(line, {job.seq, job.at});
    else if (deadHold_)
        line.dead.insert(job.seq);
    if (job.state != JobState::Dead || deadHold_)
        keys_[job.seq] = job.key;
    arrange(job.key);
}

void QueueView::applied(const messaging::JobChange& change)
{
    for (const Seq seq : change.settled)
        settled(seq);
    for (const Job& job : change.jobs)
        changed(job);
}

std::optional<Seq> QueueView::firstOpen(const Line& line, const std::set<Seq>& leased,
                                        const PendingQueue& pending) const
{
    const auto isJob = [&](Seq seq) { return leased.contains(seq) || pending.isJob(seq); };
    if (line.head && !isJob(*line.head))
        return line.head;
    for (const Waiting& waiting : line.waiting) {
        if (!isJob(waiting.seq))
            return waiting.seq;
    }
    return line.cut ? std::optional(line.known.next()) : std::nullopt;
}

void QueueView::record(messaging::JobChange& change, const PendingQueue& pending)
{
    const Seq before = pending.through();
    change.through = std::max(change.through, before);
    std::set<Seq> leased;
    std::set<std::uint64_t> keys;
    for (const Job& job : change.jobs) {
        leased.insert(job.seq);
        if (job.state == JobState::Leased && job.key != 0)
            keys.insert(job.key);
    }
    while (!unnoted_.empty() && unnoted_.begin()->first <= change.through) {
        keys.insert(unnoted_.begin()->second);
        unnoted_.erase(unnoted_.begin());
    }
    const auto passedOver = [&](Seq seq, std::uint64_t key, UnixTime due) {
        if (key == 0 && !leased.contains(seq) && !pending.isJob(seq))
            change.jobs.push_back({seq, JobState::Waiting, 0, 0, 0, 0, {}, due, {}});
    };
    for (auto delay = delays_.upper_bound(before); delay != delays_.end() && delay->first <= change.through;
         ++delay)
        passedOver(delay->first, delay->second.second, delay->second.first);
    for (auto ready = ready_.upper_bound(before); ready != ready_.end() && ready->first <= change.through;
         ++ready)
        passedOver(ready->first, ready->second.key, UnixTime{});
    for (const std::uint64_t key : keys) {
        Line& line = lines_[key];
        const auto open = firstOpen(line, leased, pending);
        const Seq known = pending.lineOf(key);
        line.noted = open && *open <= change.through;
        const Seq from = line.noted ? *open : Seq();
        if (from != known)
            change.lines.push_back({key, from});
        if (open)
            note(line, key, *open);
        arrange(key);
    }
}

QueueView::Reach QueueView::reach(Seq from, Seq to, std::size_t most) const
{
    auto delay = delays_.upper_bound(from);
    auto line = unnoted_.lower_bound({from.next(), 0});
    for (std::size_t records = 0;; ++records) {
        const Seq delayed = delay != delays_.end() ? delay->first : to;
        const Seq keyed = line != unnoted_.end() ? line->first : to;
        const Seq next = std::min(delayed, keyed);
        if (next >= to)
            return {to, records};
        if (records == most)
            return {next.previous(), records};
        std::advance(delay, delayed == next ? 1 : 0);
        std::advance(line, keyed == next ? 1 : 0);
    }
}

void QueueView::wakeDue(UnixTime now)
{
    now_ = std::max(now_, now);
    while (!dues_.empty() && dues_.begin()->first <= now_) {
        const Seq seq = dues_.begin()->second;
        const std::uint64_t key = delays_[seq].second;
        unplace(seq);
        ready_[seq] = {key, {}};
    }
}

std::optional<UnixTime> QueueView::due() const
{
    return dues_.empty() ? std::nullopt : std::optional(dues_.begin()->first);
}

Result<bool> QueueView::look(messaging::MessageReader& reader, std::size_t wanted, UnixTime now)
{
    wakeDue(now);
    if (ready_.size() >= wanted)
        return false;
    const auto state = reader.applied();
    if (!state)
        return state.error();
    for (int pages = pagesPerLook; ready_.size() < wanted; --pages) {
        const bool backwards = !needy_.empty();
        if (!backwards && seen_ >= state->lastSeq)
            return false;
        if (pages == 0)
            return true;
        const std::uint32_t atLeast = firstPageMessages << std::min(pagesPerLook - pages, 3);
        auto read = backwards ? lookBack(reader) : readOn(reader, std::max<std::size_t>(wanted, atLeast));
        if (!read)
            return read.error();
    }
    return false;
}

Result<messaging::Page> QueueView::read(messaging::MessageReader& reader, Seq after, std::size_t wanted) const
{
    messaging::PageQuery query;
    query.after = after;
    query.limit = static_cast<std::uint32_t>(std::min<std::size_t>(wanted, pageMessages));
    query.bytesMax = pageBytes;
    query.recipient = name_;
    return reader.page(query);
}

Result<void> QueueView::readOn(messaging::MessageReader& reader, std::size_t wanted)
{
    auto page = read(reader, seen_, wanted);
    if (!page)
        return page.error();
    for (messaging::StoredMessage& message : page->messages)
        found(std::make_shared<const messaging::StoredMessage>(std::move(message)));
    seen_ = std::max(page->scannedThrough, seen_);
    return {};
}

/// Fills cut lines, all at once, since one pass over the messages serves them all.
Result<void> QueueView::lookBack(messaging::MessageReader& reader)
{
    if (!back_) {
        back_ = seen_;
        for (const std::uint64_t key : needy_)
            back_ = std::min(*back_, lines_[key].known);
        backFrom_ = *back_;
    }
    const auto page = read(reader, *back_, pageMessages);
    if (!page)
        return page.error();
    for (const messaging::StoredMessage& stored : page->messages) {
        const std::uint64_t key = stored.seq <= seen_ ? keyOf(stored.message) : 0;
        const auto known = key != 0 ? lines_.find(key) : lines_.end();
        if (known == lines_.end() || !known->second.cut || known->second.full ||
            known->second.known < backFrom_ || stored.seq <= known->second.known)
            continue;
        Line& line = known->second;
        const UnixTime due = stored.message.at.value_or(UnixTime::min());
        if (!hasRoom(line)) {
            line.full = true;
            continue;
        }
        enter(line, {stored.seq, due});
        line.known = stored.seq;
        arrange(key);
    }
    back_ = std::min(std::max(page->scannedThrough, *back_), seen_);
    if (*back_ >= seen_ || needy_.empty())
        endLookBack();
    return {};
}

void QueueView::endLookBack()
{
    std::vector<std::uint64_t> whole;
    for (auto& [key, line] : lines_) {
        if (line.cut && !line.full && line.known >= backFrom_)
            line.known = std::max(line.known, *back_);
        line.full = false;
        if (line.cut && line.known >= seen_) {
            line.cut = false;
            whole.push_back(key);
        }
    }
    for (const std::uint64_t key : whole)
        arrange(key);
    back_.reset();
}

} // namespace dsmsg::replica
