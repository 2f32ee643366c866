// SPDX-License-Identifier: GPL-3.0-or-later
//
// Extracts values from a request. A "place" has one of these forms; "places" are several, separated by "|":
//
//   header:NAME   query:NAME
//   json:PATH     a string or number in a JSON body, as in json:data.id
//   form:PATH     a field of a URL-encoded form, or a member of the JSON in one
//   part:NAME     a field of a multipart form
//   body:PATH     json: or form:, according to the body
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace dsmsg::signing {

using Fields = std::vector<std::pair<std::string, std::string>>;

/// The message header in which a signed query is stored.
inline constexpr std::string_view keptQueryHeader = "dsmsg-query";

/// A view of a request that comes in or goes out.
struct Parts
{
    struct Found
    {
        std::string text;
        std::string_view raw{}; ///< its bytes in the body or query, without quotes
    };

    const Fields& headers; ///< with names in lower case
    std::string_view contentType;
    std::string_view body;
    std::string_view query{};
    std::string_view path{};

    bool hasForm() const;
    /// The value of a header, found by its name or else by its alias; empty: it is missing.
    std::string_view header(std::string_view lowerName) const;
    /// The value at `place`. Its text is empty if the request has none there.
    Found at(std::string_view place) const;
    std::string firstAt(std::string_view places) const;
};

/// The header that `place` names, in lower case; empty: it names something else.
std::string headerOf(std::string_view place);
/// The alias of that header, or its own name if it has none.
std::string aliasOf(std::string_view lowerName);
/// The names and values of a form, decoded, in their order.
Fields formFieldsOf(std::string_view form);
/// What follows `mark` in each element of `list` that begins with it.
std::vector<std::string_view> markedIn(std::string_view list, std::string_view separators,
                                       std::string_view mark = {});

} // namespace dsmsg::signing
