// SPDX-License-Identifier: GPL-3.0-or-later
//
// The messages that a consumer had when it was removed, or got another filter. Without this list they would
// seem to wait for their first consumer again. It is replicated.
#pragma once

#include "core/messaging/Store.h"
#include "core/queues/state/QueueHead.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

struct FormerConsumer
{
    std::string selection; ///< a recipient, or a filter
    bool isFilter = false;
    Seq after{};
    Seq through{};
};

/// Whether the filter makes its queue the consumer that a name without a "/" stands for. An endpoint for
/// exactly that name is one; other queues only get a copy.
bool standsForName(const QueueRule& rule, const messaging::TopicFilter& filter);

class FormerConsumers
{
public:
    /// Beyond so many the oldest is dropped, and its messages wait for a consumer again.
    static constexpr std::uint64_t listedMax = 10'000;

    /// `rows` outlives this.
    explicit FormerConsumers(QueueRows& rows)
        : rows_(rows)
    {
    }

    /// `state`: before the command. Without `lists`, the command adds nothing.
    void beginCommand(const messaging::AppliedState& state, bool lists)
    {
        firstKept_ = state.kept.first;
        last_ = lists ? state.lastSeq : Seq();
    }
    /// `through` is capped at the last message before the command.
    void add(const FormerConsumer& consumer);
    void addFiltersOf(const QueueHead& queue, Seq through);

    /// Those that had a message from `first` on.
    std::vector<FormerConsumer> from(Seq first) const;

private:
    QueueRows& rows_;
    Seq firstKept_;
    Seq last_;
};

} // namespace dsmsg::queues
