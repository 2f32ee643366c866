// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options of the kept messages that have some. A leader finds them here without reading a message. The
// table also knows the last message of each unique name; the ledger says whether that job is still open.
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
    /// Without the unique name.
    std::optional<JobOptions> find(Seq seq) const;
    /// The last kept message with the unique name, the recipient and the id space of this one; 0: none.
    Seq lastNamed(std::string_view unique, std::string_view recipient, std::string_view idSpace) const;

    void add(const MessageView& message, Seq seq);
    /// Makes an earlier message the last of its name again, if it has one.
    void claimName(Seq seq);
    void removed(Seq seq);

private:
    /// The key of the row of that message's name; empty: it has none.
    std::string nameKeyOf(Seq seq) const;

    QueueRows& rows_;
    bool wasUsed_ = false; ///< false: it has no row, so plain jobs need no lookup
};

} // namespace dsmsg::messaging
