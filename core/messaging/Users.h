// SPDX-License-Identifier: GPL-3.0-or-later
//
// The MQTT users of a cluster, as a value. They are stored in copy-on-write pages, so a change to one of many
// users copies little.
#pragma once

#include "core/messaging/Token.h"

namespace dsmsg::messaging {

class Users
{
public:
    std::size_t size() const { return size_; }
    /// Finds a user by the name of its token. Null: there is none.
    TokenPtr find(std::string_view name) const;
    /// The first whose name is not less than `name`; null: there is none.
    TokenPtr from(std::string_view name) const;
    /// No user may have that name yet.
    void add(const TokenPtr& user);
    /// The user must exist.
    void remove(std::string_view name);

private:
    using Page = std::vector<TokenPtr>;
    /// The page and the position of from(), or the end of the last page. There must be a page.
    std::pair<std::size_t, std::size_t> placeOf(std::string_view name) const;

    std::vector<std::shared_ptr<const Page>> pages_; ///< ascending by name; none is empty
    std::size_t size_ = 0;
};

} // namespace dsmsg::messaging
