// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stores the accounts among the local rows of the queues. With a row for each, a commit of messages to many
// recipients would rewrite a leaf for each. So they form a journal: a commit appends the accounts that have
// changed, and writes all anew when half of the items are outdated.
//
// An item is name, from, last, messages, bytes. The summary is `wayOfCounting`, last seq, kept messages,
// counted seq, and then seq and bytes of each unplaced growth. Earlier releases leave these rows alone or
// count otherwise, so the first three tell whether they fit the state.
#include "core/state/room/RoomAccounts.h"

namespace dsmsg::messaging {

namespace {

constexpr char journalList = 'R';
constexpr char summaryList = 'S';
constexpr std::size_t journalRowBytes = 16'000;
/// Raise it when RoomAccounts::bytesOf() changes, so that all is counted anew. No seq is as high.
constexpr std::uint64_t wayOfCounting = (std::uint64_t{1} << 62) + 1;

} // namespace

bool RoomAccounts::readRows(const AppliedState& state)
{
    const queues::QueueRows& rows = queues_.localRows();
    CborReader summary(rows.find(rows.key(0, summaryList)).value_or(""));
    if (summary.unsignedInteger() != wayOfCounting || summary.unsignedInteger() != state.lastSeq.value ||
        summary.unsignedInteger() != state.kept.messages)
        return false;
    counted_ = Seq(summary.unsignedInteger());
    while (summary.ok() && !summary.finished()) {
        const Seq seq(summary.unsignedInteger());
        unplaced_[seq] = summary.integer();
    }
    if (!summary.ok() || counted_ > last_)
        return false;
    while (const auto row = rows.find(rows.key(0, journalList, storedItems_))) {
        CborReader reader(*row);
        do {
            const std::string name(reader.bytes());
            accounts_.erase(name);
            Account& account = open(name, Seq(std::max<std::uint64_t>(reader.unsignedInteger(), 1)));
            account.last = Seq(reader.unsignedInteger());
            account.messages = reader.unsignedInteger();
            account.bytes = reader.unsignedInteger();
            if (account.messages == 0)
                accounts_.erase(name);
            ++storedItems_;
        } while (reader.ok() && !reader.finished());
        if (!reader.ok())
            return false;
    }
    return true;
}

void RoomAccounts::load(const AppliedState& state)
{
    const auto clear = [&] {
        accounts_.clear();
        unplaced_.clear();
        unwritten_.clear();
        messages_ = bytes_ = storedItems_ = 0;
        counted_ = state.kept.first.previous();
    };
    last_ = state.lastSeq;
    hasChanged_ = false;
    clear();
    if (!readRows(state))
        clear();
    for (const auto& [name, account] : accounts_) {
        messages_ += account.messages;
        bytes_ += account.bytes;
    }
}

void RoomAccounts::write(const AppliedState& state)
{
    if (!std::exchange(hasChanged_, false))
        return;
    queues::QueueRows& rows = queues_.localRows();
    if (storedItems_ == 0 || storedItems_ + unwritten_.size() > 2 * accounts_.size()) {
        while (const auto row = rows.first(rows.key(0, journalList)))
            rows.erase(std::string(row->key));
        storedItems_ = 0;
        unwritten_.clear();
        for (const auto& [name, account] : accounts_)
            unwritten_.push_back(name);
    }
    CborWriter writer;
    Account closed;
    for (std::uint64_t first = storedItems_; const std::string& name : unwritten_) {
        const auto found = accounts_.find(name);
        Account& account = found != accounts_.end() ? found->second : closed;
        account.isWritten = true;
        writer.bytes(name);
        for (const std::uint64_t number :
             {account.from.value, account.last.value, account.messages, account.bytes})
            writer.unsignedInteger(number);
        ++storedItems_;
        if (writer.buffer().size() >= journalRowBytes || &name == &unwritten_.back()) {
            rows.put(rows.key(0, journalList, std::exchange(first, storedItems_)), writer.buffer());
            writer.clear();
        }
    }
    unwritten_.clear();
    for (const std::uint64_t number :
         {wayOfCounting, state.lastSeq.value, state.kept.messages, counted_.value})
        writer.unsignedInteger(number);
    for (const auto& [seq, bytes] : unplaced_) {
        writer.unsignedInteger(seq.value);
        writer.integer(bytes);
    }
    rows.put(rows.key(0, summaryList), writer.buffer());
}

} // namespace dsmsg::messaging
