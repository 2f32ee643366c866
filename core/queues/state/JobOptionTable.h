// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options of the kept messages that have some. A leader finds them here without reading a message. The
// table also lists the messages of each unique name that may be open; the ledger says whether they are.
// Another list has the messages of each reference.
#pragma once

#include "core/messaging/MessageCodec.h"
#include "core/queues/JobTypes.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

class JobOptionTable
{
public:
    static constexpr std::string_view lists = "OUVX"; ///< of its rows

    /// `rows` outlives the table.
    explicit JobOptionTable(QueueRows& rows)
        : rows_(rows)
    {
    }
    /// Call this after the rows are loaded.
    void load();

    bool wasUsed() const { return wasUsed_; }
    /// Whether a message with labels was stored, which release 1.1 cannot read.
    bool hasLabels() const { return hasLabels_; }
    /// The options of a message, without its unique name, its summary and its predecessors.
    std::optional<JobOptions> find(Seq seq) const;
    /// JobOptions::name of a message.
    std::string jobNameOf(Seq seq) const
    {
        return hasLabels_ ? find(seq).value_or(JobOptions()).name : std::string();
    }
    /// What the rows of a message take, about.
    std::uint64_t bytesOf(Seq seq) const;
    /// The prefix of the list of the messages with a reference, for QueueRows::seqAfter().
    std::string listOfRef(std::string_view ref) const;
    /// The recipient of a message in that list.
    std::string recipientIn(const std::string& list, Seq seq) const;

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
    /// As `wasUsed_`, for messages with labels. A row keeps it.
    bool hasLabels_ = false;
};

} // namespace dsmsg::queues
