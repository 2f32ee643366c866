// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options of the kept messages that have some. A leader finds them here without reading a message. The
// table also lists the messages of each unique name that may be open; the ledger says whether they are.
#pragma once

#include "core/messaging/MessageCodec.h"
#include "core/queues/JobTypes.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

class JobOptionTable
{
public:
    /// `rows` outlives the table.
    explicit JobOptionTable(QueueRows& rows)
        : rows_(rows)
    {
    }
    /// Call this after the rows are loaded.
    void load();

    bool wasUsed() const { return wasUsed_; }
    /// The options of a message, without its unique name.
    std::optional<JobOptions> find(Seq seq) const;

    /// A unique name with its recipient and its id space, as a prefix of keys.
    using Name = std::string;
    struct Named
    {
        Seq seq;
        UnixTime expires = UnixTime::max();
    };
    Name nameOf(std::string_view unique, std::string_view recipient, std::string_view idSpace) const;
    /// The unique name of a stored message; empty: it has none.
    Name nameOf(Seq seq) const { return entryOf(seq).first; }
    /// The next message in the list of the name.
    std::optional<Named> next(const Name& name, Seq after = {}) const;
    /// As next(), but also among the stored messages that were taken off the list; 0: none.
    Seq nextEver(const Name& name, Seq after) const;

    void add(const messaging::MessageView& message, Seq seq);
    /// Puts a message into the list of its name, if it has one.
    void list(Seq seq);
    void unlist(const Name& name, Seq seq);
    void removed(Seq seq);

private:
    /// The name of a message, and the value of its row in the list of that name.
    std::pair<Name, std::string> entryOf(Seq seq) const;

    QueueRows& rows_;
    /// False only while the table has no row, so plain jobs need no lookup. load() and each write set it.
    bool wasUsed_ = false;
};

} // namespace dsmsg::queues
