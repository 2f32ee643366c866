// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/OriginPolicy.h"

#include <QHostAddress>
#include <QNetworkInterface>
#include <algorithm>

#include "core/base/HeaderText.h"
#include "core/base/Json.h"

namespace dsmsg::http {

namespace {

constexpr std::string_view everyOrigin = "*";
constexpr std::string_view unknownOrigin = "null";
constexpr std::string_view letThroughName = "let_through=";

/// The host of scheme://host:port; an IPv6 address without its brackets.
std::string_view hostOf(std::string_view origin)
{
    const std::size_t scheme = origin.find("://");
    if (scheme == std::string_view::npos)
        return {};
    origin.remove_prefix(scheme + 3);
    if (origin.starts_with('['))
        return origin.substr(1, origin.find(']') - 1);
    return origin.substr(0, origin.find(':'));
}

/// Whether `host` is an address of this machine. These may change while the node runs.
bool isOwnAddress(std::string_view host)
{
    const QHostAddress address(QString::fromLatin1(host.data(), static_cast<qsizetype>(host.size())));
    return !address.isNull() && (address.isLoopback() || QNetworkInterface::allAddresses().contains(address));
}

bool isLocalName(std::string_view host)
{
    constexpr std::string_view local = "localhost"; // and its subdomains (RFC 6761 section 6.3)
    return host.size() >= local.size() && sameIgnoringCase(host.substr(host.size() - local.size()), local) &&
           (host.size() == local.size() || host[host.size() - local.size() - 1] == '.');
}

} // namespace

OriginPolicy::OriginPolicy(std::vector<std::string> named, std::vector<std::string> ownHosts)
    : named_(std::move(named))
    , ownHosts_(std::move(ownHosts))
    , all_(std::ranges::count(named_, everyOrigin) > 0)
{
}

bool OriginPolicy::allows(std::string_view origin) const
{
    if (origin.empty() || all_)
        return true;
    if (!named_.empty())
        return std::ranges::count(named_, origin) > 0;
    return isOwn(hostOf(origin));
}

bool OriginPolicy::isOwn(std::string_view host) const
{
    const auto isHost = [host](const std::string& own) { return sameIgnoringCase(own, host); };
    return !host.empty() &&
           (isLocalName(host) || std::ranges::any_of(ownHosts_, isHost) || isOwnAddress(host));
}

/// IP addresses and names without a dot are accepted: a foreign site cannot use them for DNS rebinding.
bool OriginPolicy::knowsHost(std::string_view host) const
{
    const std::string page = "http://" + std::string(host);
    const std::string_view name = hostOf(page);
    const auto names = [host](const std::string& origin) {
        return origin.ends_with("://" + std::string(host));
    };
    return all_ || !name.contains('.') || isOwn(name) ||
           !QHostAddress(QString::fromLatin1(name.data(), static_cast<qsizetype>(name.size()))).isNull() ||
           std::ranges::any_of(named_, names);
}

std::optional<Refusal> OriginPolicy::hostRefusal(const Request& request) const
{
    // PowerShell also calls itself Mozilla.
    const std::string_view agent = request.header("user-agent");
    const std::string_view host = request.header("host");
    if (!agent.starts_with("Mozilla/") || agent.contains("PowerShell/") || knowsHost(host))
        return std::nullopt;
    const std::string name = "http://" + std::string(isUtf8(host) ? host : "that host");
    return Refusal{403, "this node does not recognise " + name +
                            " as its name, so browsers may not use that name; start it with --allow-origin " +
                            name + " to allow that"};
}

std::optional<Refusal> OriginPolicy::refusal(const Request& request, const ClusterId& cluster) const
{
    const std::string_view origin = request.header("origin");
    if (allows(origin))
        return std::nullopt;
    if (origin != unknownOrigin) {
        const std::string name(isUtf8(origin) ? origin : "that origin");
        return Refusal{403, "pages of " + name + " may not use this node; start it with --allow-origin " +
                                name + " to allow that"};
    }
    if (!cluster.isZero() && request.letThrough == toHex(cluster))
        return std::nullopt;
    return Refusal{403, "the browser sent no page origin (Origin: null), as for a local file or a sandboxed "
                        "frame; start the node with --allow-origin null to allow all such pages"};
}

std::string_view OriginPolicy::answerTo(std::string_view origin) const
{
    if (origin.empty())
        return named_.empty() || all_ ? everyOrigin : std::string_view(named_.front());
    return allows(origin) || origin == unknownOrigin ? origin : std::string_view();
}

bool isAddress(std::string_view host, std::string_view url)
{
    const std::string_view known = url.substr(std::min(url.size(), url.find("://") + 3));
    const auto portOf = [](std::string_view address) {
        const std::size_t colon = address.rfind(':');
        const bool none = colon == std::string_view::npos || address.ends_with(']');
        return none ? std::string_view("80") : address.substr(colon + 1);
    };
    const auto isLoopback = [](std::string_view address) {
        const std::string page = "http://" + std::string(address);
        const std::string_view name = hostOf(page);
        return isLocalName(name) || name.starts_with("127.") || name == "::1";
    };
    return sameIgnoringCase(host, known) ||
           (portOf(host) == portOf(known) && isLoopback(host) && isLoopback(known));
}

std::string locationForPage(std::string location, const ClusterId& cluster)
{
    const char* const before = location.contains('?') ? "&" : "?";
    return location.append(before).append(letThroughName).append(toHex(cluster));
}

void takeLetThrough(Request& request)
{
    std::string& query = request.query;
    const std::size_t at = query.rfind(letThroughName);
    if (at == std::string::npos || (at != 0 && query[at - 1] != '&'))
        return;
    request.letThrough = query.substr(at + letThroughName.size());
    query.erase(at == 0 ? 0 : at - 1);
}

} // namespace dsmsg::http
