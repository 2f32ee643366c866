// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options of the kept messages that have some. A leader finds them here without reading a message.
#pragma once

#include "core/messaging/MessageCodec.h"
#include "core/messaging/queues/QueueRows.h"

namespace dsmsg::messaging {

class JobOptionTable
{
public:
    /// `rows` outlives the table.
    explicit JobOptionTable(QueueRows& rows)
        : rows_(rows)
    {
    }
    /// After the rows are loaded.
    void load();

    bool wasUsed() const { return wasUsed_; }
    std::optional<JobOptions> find(Seq seq) const;

    void add(const MessageView& message, Seq seq);
    void removed(Seq seq);

private:
    QueueRows& rows_;
    bool wasUsed_ = false; ///< false: it has no row, so plain jobs need no lookup
};

} // namespace dsmsg::messaging
