// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/signing/Addresses.h"

#include <QByteArray>

namespace dsmsg::signing {

namespace {

/// Takes up to `count` bytes off `rest`.
std::string_view takeFront(std::string_view& rest, std::size_t count)
{
    const std::string_view taken = rest.substr(0, count);
    rest.remove_prefix(taken.size());
    return taken;
}

/// Percent-encodes all but the unreserved characters of RFC 3986 and those in `kept`.
std::string escaped(std::string_view text, std::string_view kept)
{
    std::string result;
    for (const char c : text) {
        if (kept.contains(c))
            result += c;
        else
            result += QByteArray(1, c).toPercentEncoding().constData();
    }
    return result;
}

/// The query with each name and value encoded as by JavaScript's encodeURIComponent().
std::string reencoded(std::string_view query)
{
    std::string text;
    for (const auto& [name, value] : formFieldsOf(query))
        text.append(text.empty() ? "" : "&")
            .append(escaped(name, "!'()*"))
            .append("=")
            .append(escaped(value, "!'()*"));
    return text;
}

void addSpellings(const Kind& kind, Address address, std::string_view query, std::vector<std::string>& all)
{
    const auto add = [&all](const std::string& url) {
        if (std::ranges::find(all, url) == all.end())
            all.push_back(url);
    };
    const auto with = [&address](std::string_view spelling) {
        address.query = spelling;
        return address.text();
    };
    add(with(query));
    if (!kind.unescapes.empty())
        return add(unescaped(with(query), kind.unescapes));
    add(with(reencoded(query)));
    add(with(escaped(query, "!$%&()*+,/:;=?@[\\]^`{|}"))); // as the WHATWG URL Standard writes it
}

} // namespace

Address::Address(std::string_view url)
{
    url = url.substr(0, url.find('#'));
    scheme = takeFront(url, url.find("//") + 2);
    std::string_view authority = takeFront(url, url.find_first_of("/?"));
    user = takeFront(authority, authority.rfind('@') + 1);
    host = takeFront(authority, authority.find(':', authority.rfind(']') + 1));
    port = authority;
    path = takeFront(url, url.find('?'));
    query = url.substr(url.empty() ? 0 : 1);
}

std::string Address::text() const
{
    return std::string(scheme)
        .append(host)
        .append(port)
        .append(path)
        .append(query.empty() ? "" : "?")
        .append(query);
}

std::string asQuery(std::string_view text)
{
    return escaped(text, "!$%&'()*+,/:;=?@[]");
}

std::string unescaped(std::string_view text, std::string_view characters)
{
    QByteArray result(text.data(), std::ssize(text));
    for (const char c : characters) {
        const QByteArray plain(1, c);
        result.replace(plain.toPercentEncoding(), plain);
    }
    return result.toStdString();
}

std::vector<std::string> spellingsOf(const Kind& kind, const Parts& request, std::string_view publicUrl)
{
    const std::string own = std::string("https://").append(request.header("host"));
    Address usual(publicUrl.empty() ? own : publicUrl);
    if (publicUrl.empty())
        usual.path = request.path;
    Address other = usual;
    if (publicUrl.empty())
        other.scheme = "http://";
    else if (other.path.empty())
        other.path = "/";

    std::vector<std::string> all;
    for (Address address : {usual, other}) {
        addSpellings(kind, address, request.query, all);
        const std::string_view defaultPort = address.scheme == "https://" ? ":443" : ":80";
        address.port = address.port.empty() ? defaultPort : "";
        addSpellings(kind, address, request.query, all);
    }
    return all;
}

} // namespace dsmsg::signing
