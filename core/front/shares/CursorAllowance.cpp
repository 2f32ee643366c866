// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/shares/CursorAllowance.h"

#include "core/messaging/Allowance.h"

namespace dsmsg::front {

namespace {

constexpr std::chrono::seconds tallyLasts{1};

/// Whether the token's cursors are limited: it has a limit, or a prefix grant lets it make up inbox names.
bool isBounded(const messaging::Token& token)
{
    const auto isPrefix = [](const messaging::Grant& grant) {
        return grant.act == messaging::Act::Consume && grant.names.size() > 1 && grant.names.ends_with('*');
    };
    return token.limits.queues > 0 || std::ranges::any_of(token.grants, isPrefix);
}

} // namespace

Result<void> CursorAllowance::refresh()
{
    if (tally_.since != Instant() && clock_.now() - tally_.since < tallyLasts)
        return {};
    const auto inboxes = reader_.inboxes(0);
    if (!inboxes)
        return inboxes.error();
    tally_ = {clock_.now(), inboxes->count};
    return {};
}

Result<std::size_t> CursorAllowance::count(const messaging::Grant& grant, std::size_t enough)
{
    const std::string prefix(grant.prefix());
    const auto same = reader_.cursor(prefix);
    if (!same)
        return same.error();
    std::size_t found = same->has_value() ? 1 : 0;
    std::optional<std::string> after = grant.names == prefix ? std::nullopt : std::optional(prefix);
    while (after && found < enough) {
        constexpr std::size_t pageCursors = 256;
        const auto page = reader_.cursorsAfter(std::exchange(after, std::nullopt), pageCursors);
        if (!page)
            return page.error();
        const auto covered = static_cast<std::size_t>(
            std::ranges::count_if(*page, [&](const auto& cursor) { return grant.covers(cursor.recipient); }));
        found += covered;
        if (covered == pageCursors)
            after = page->back().recipient;
    }
    return found;
}

std::optional<Failure> CursorAllowance::admit(const messaging::Token& token, const std::string& inbox)
{
    if (!isBounded(token))
        return std::nullopt;
    const auto cursor = reader_.cursor(inbox);
    if (cursor && *cursor)
        return std::nullopt;
    Result<void> read = cursor ? refresh() : cursor.error();
    if (read && tally_.arriving.contains(inbox))
        return std::nullopt;
    const auto counted = [&](const messaging::Grant& grant, std::size_t enough) {
        const auto [known, isNew] = tally_.covered.try_emplace({token.name, grant.names});
        if (const auto found = isNew ? count(grant, enough) : known->second)
            known->second = *found;
        else
            read = found.error();
        return known->second;
    };
    std::size_t& pending = tally_.arrivingBy[token.name];
    const auto why = messaging::beyondAllowance(
        token,
        {"inbox cursors", {tally_.all + tally_.arriving.size(), messaging::cursorsMax}, counted, pending});
    if (!read) {
        tally_ = {};
        return readFailureOf(read.error());
    }
    if (why)
        return failureOf(*why);
    tally_.arriving.insert(inbox);
    ++pending;
    return std::nullopt;
}

} // namespace dsmsg::front
