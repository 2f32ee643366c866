// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/Users.h"

#include <algorithm>

namespace dsmsg::messaging {

namespace {

constexpr std::ptrdiff_t usersPerPage = 256;

} // namespace

std::pair<std::size_t, std::size_t> Users::placeOf(std::string_view name) const
{
    const auto page = std::partition_point(pages_.begin(), pages_.end() - 1,
                                           [name](const auto& one) { return one->back()->name < name; });
    const auto user =
        std::ranges::partition_point(**page, [name](const TokenPtr& one) { return one->name < name; });
    return {page - pages_.begin(), user - (*page)->begin()};
}

TokenPtr Users::from(std::string_view name) const
{
    if (pages_.empty())
        return nullptr;
    const auto [page, position] = placeOf(name);
    return position < pages_[page]->size() ? (*pages_[page])[position] : nullptr;
}

TokenPtr Users::find(std::string_view name) const
{
    const TokenPtr user = from(name);
    return user && user->name == name ? user : nullptr;
}

void Users::add(const TokenPtr& user)
{
    if (size_++ == 0)
        return pages_.push_back(std::make_shared<const Page>(Page{user}));
    const auto [page, position] = placeOf(user->name);
    Page users = *pages_[page];
    users.insert(users.begin() + std::ptrdiff_t(position), user);
    if (std::ssize(users) > usersPerPage) {
        const auto half = users.begin() + usersPerPage / 2;
        pages_.insert(pages_.begin() + std::ptrdiff_t(page + 1),
                      std::make_shared<const Page>(Page(half, users.end())));
        users.erase(half, users.end());
    }
    pages_[page] = std::make_shared<const Page>(std::move(users));
}

void Users::remove(std::string_view name)
{
    --size_;
    const auto [page, position] = placeOf(name);
    Page users = *pages_[page];
    users.erase(users.begin() + std::ptrdiff_t(position));
    if (users.empty())
        pages_.erase(pages_.begin() + std::ptrdiff_t(page));
    else
        pages_[page] = std::make_shared<const Page>(std::move(users));
}

} // namespace dsmsg::messaging
