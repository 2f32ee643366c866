// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which web pages may use this node. A browser sends requests for any open page, also to localhost, and names
// the page's site in Origin; programs send no Origin. CORS alone is not enough: a browser sends the request
// first, and only hides the answer from the page.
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
    /// 403 if the request's origin may not use the node of `cluster`. None: it may, or no web page sent it.
    std::optional<Refusal> refusal(const Request& request, const ClusterId& cluster) const;
    /// 403 if a browser calls this node by a foreign name. It sends no Origin when a page reads from its own
    /// host, and a foreign name can be made to resolve to this node (DNS rebinding).
    std::optional<Refusal> hostRefusal(const Request& request) const;
    /// The value of Access-Control-Allow-Origin; empty: no such header.
    std::string_view answerTo(std::string_view origin) const;

private:
    bool isOwn(std::string_view host) const;
    /// Whether `host` is a name under which a browser may reach this node.
    bool knowsHost(std::string_view host) const;

    const std::vector<std::string> named_;
    const std::vector<std::string> ownHosts_;
    const bool all_;
};

/// Whether the Host header `host` names `url`. All names of this machine count as equal.
bool isAddress(std::string_view host, std::string_view url);

/// A browser that is redirected from one node to another sends "Origin: null", which any page can provoke. So
/// the location for a page ends in a parameter that proves that a member has admitted the page: the id of the
/// cluster, which foreign pages cannot read.
std::string locationForPage(std::string location, const ClusterId& cluster);
/// Moves that parameter from the query to `request.letThrough`.
void takeLetThrough(Request& request);

} // namespace dsmsg::http
