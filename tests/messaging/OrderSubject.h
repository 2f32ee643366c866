// SPDX-License-Identifier: GPL-3.0-or-later
//
// One node's state in memory, for the tests of administrative commands and of retention.
#pragma once

#include "app/sim/memory/MemoryStore.h"
#include "core/messaging/Command.h"
#include "core/state/StateMachine.h"
#include "core/state/retention/RetentionScan.h"

namespace dsmsg::messaging::testing {
inline constexpr UnixTime start{std::chrono::hours(24 * 365 * 50)};

inline Message messageOf(const std::string& id, const std::string& recipient = "bob", Duration after = {})
{
    Message message;
    message.msgId = id;
    message.sender = "alice";
    message.recipient = recipient;
    message.payload = "\"12345\"";
    message.originalTs = start + after;
    message.receiveTs = start + after;
    return message;
}

struct CountingReader final : dsmsg::testing::MemoryReader
{
    using MemoryReader::MemoryReader;
    Result<Page> page(const PageQuery& query) override
    {
        auto found = MemoryReader::page(query);
        messagesRead += found ? found->messages.size() : 0;
        return found;
    }

    std::size_t messagesRead = 0;
};

/// One node's state, fed entry by entry.
class Subject
{
public:
    AppliedEntry apply(const std::vector<Message>& messages, const std::vector<Order>& orders = {},
                       UnixTime watermark = start + std::chrono::hours(1))
    {
        const raft::EntryPtr entry = std::make_shared<const raft::Entry>(
            raft::Entry{Term(1), store.applied().index.next(), raft::EntryKind::Command,
                        encodeBatch(messages, watermark, orders, version)});
        auto outcome = machine.apply({&entry, 1});
        DSMSG_ASSERT(outcome.ok(), "only good entries are applied here");
        return outcome->front();
    }
    AppliedEntry order(const Order& order) { return apply({}, {order}); }

    std::uint64_t version = formatsOf(thisRelease).command; ///< of the commands that apply() writes
    Result<RetentionScan::Found> find(UnixTime now)
    {
        Holders holders(machine, reader, now);
        return scan.find(holders, now);
    }
    /// What the leader would remove at `now`, removed, until there is nothing more.
    std::vector<std::uint64_t> clean(UnixTime now)
    {
        std::vector<std::uint64_t> gone;
        for (bool more = true; more;) {
            auto found = find(now);
            DSMSG_ASSERT(found.ok(), "a store in memory can be read");
            more = found->more;
            if (found->ranges.empty())
                continue;
            const AppliedEntry entry = order(Removal{found->ranges});
            scan.removed(entry.removed);
            for (const RemovedMessage& message : entry.removed)
                gone.push_back(message.seq.value);
        }
        return gone;
    }
    /// Seqs that a page shows.
    std::vector<std::uint64_t> shown()
    {
        std::vector<std::uint64_t> seqs;
        const auto page = reader.page({{}, 1000, {}, {}});
        for (const StoredMessage& stored : page->messages)
            seqs.push_back(stored.seq.value);
        return seqs;
    }

    dsmsg::testing::MemoryStore store;
    CountingReader reader{store};
    StateMachine machine{store};
    RetentionScan scan{store, reader};
};

using Seqs = std::vector<std::uint64_t>;
using Pairs = QList<std::pair<quint64, quint64>>;

} // namespace dsmsg::messaging::testing
