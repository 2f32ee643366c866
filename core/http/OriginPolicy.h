// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which web pages may use this node. A browser sends requests for any open page, also to localhost, and says
// in Origin whose page it is; programs send none. What a browser lets a page read is not enough to go by: it
// sends the request first.
//
// A page is judged by the name in its Origin, never by what that name resolves to: a foreign name can be made
// to resolve to this node.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/Ids.h"
#include "core/http/Refusal.h"
#include "core/http/Request.h"

namespace dsmsg::http {

class OriginPolicy
{
public:
    /// `named`: the origins that --allow-origin names, "*" for all; none: the pages of this machine and of
    /// `ownHosts`, at any port.
    OriginPolicy(std::vector<std::string> named, std::vector<std::string> ownHosts);

    bool allows(std::string_view origin) const;
    /// 403 for a request of a page that may not use the node of `cluster`. None: it may, or no page asks.
    std::optional<Refusal> refusal(const Request& request, const ClusterId& cluster) const;
    /// The value of Access-Control-Allow-Origin; empty: no such header.
    std::string_view answerTo(std::string_view origin) const;

private:
    bool isOwn(std::string_view host) const;
    /// Whether a page may have been read from here under the name that `host` states.
    bool knowsHost(std::string_view host) const;

    const std::vector<std::string> named_;
    const std::vector<std::string> ownHosts_;
    const bool all_;
};

/// Whether a client that says `host` (the header) has come to `url`. The names of this machine are one.
bool isAddress(std::string_view host, std::string_view url);

/// A browser that is redirected from one node to another forgets whose page it is, and says "Origin: null",
/// as every page can make it do. So the location that a page is sent to ends in a parameter that shows that a
/// member let the page through: the id of the cluster, which foreign pages cannot read.
std::string locationForPage(std::string location, const ClusterId& cluster);
/// Moves that parameter from the query to `request.letThrough`.
void takeLetThrough(Request& request);

} // namespace dsmsg::http
