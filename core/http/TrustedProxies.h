// SPDX-License-Identifier: GPL-3.0-or-later
//
// The proxies that are trusted when they name a client's address in X-Forwarded-For or a PROXY header.
#pragma once

#include <QHostAddress>
#include <string>
#include <vector>

#include "core/http/Request.h"

namespace dsmsg::http {

class TrustedProxies
{
public:
    /// Adds "10.0.0.7", "10.0.0.0/8" or their IPv6 forms. False: `network` is none of these.
    bool add(const QString& network);

    bool empty() const { return networks_.empty(); }
    bool contains(const QHostAddress& address) const;
    /// The client's address in a request from a trusted proxy; empty: the proxy has not named it.
    std::string clientOf(const Request& request) const;

private:
    std::vector<std::pair<QHostAddress, int>> networks_;
};

} // namespace dsmsg::http
