// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which addresses a customer's URL may lead to: the public ones, and those that the operator names.
#pragma once

#include <QHostAddress>
#include <QStringList>

#include "core/base/Result.h"

namespace dsmsg::bridge {

class AddressRule
{
public:
    using Networks = QList<std::pair<QHostAddress, int>>;

    /// Each of `networks` is an address, or a network such as "10.1.0.0/16".
    static Result<AddressRule> allowing(const QStringList& networks);

    bool allows(const QHostAddress& address) const;

private:
    Networks named_;
};

} // namespace dsmsg::bridge
