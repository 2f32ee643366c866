// SPDX-License-Identifier: GPL-3.0-or-later
//
// The postings by which a filter with wildcards finds its batches. A recipient with levels has one for each
// of its first parents, and one for its last level. A state has them from some seq on, because earlier
// programs do not write them; before it, a filter reads every batch.
#pragma once

#include <optional>

#include "core/messaging/Store.h"
#include "core/storage/index/PostingIndex.h"
#include "core/storage/sqlite/Database.h"

namespace dsmsg::storage {

/// distinctNames(), and the names of the levels.
std::vector<NameHash> namesWithTopics(std::span<const std::string_view> senders,
                                      std::span<const std::string_view> recipients);

/// What a batch must have to hold a match for a query.
class SoughtNames
{
public:
    /// The batch has all names of one of the lists.
    using Choices = std::vector<std::vector<NameHash>>;

    SoughtNames(const messaging::PageQuery& query, std::optional<Seq> topicsFrom);
    /// For a row that begins at `first`.
    const Choices& at(Seq first) const { return first >= topicsFrom_ ? withTopics_ : plain_; }

private:
    Choices plain_;
    Choices withTopics_;
    Seq topicsFrom_;
};

/// The first seq from which all batches have the names of levels; none: no batch is sure to have them.
Result<std::optional<Seq>> readTopicsFrom(Database& database);
/// Call it once, within a transaction.
Result<void> writeTopicsFrom(Database& database, Seq from);

} // namespace dsmsg::storage
