// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the words of a header are compared (RFC 9110 section 5): without regard to case, in lists with commas
// and blanks.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <string_view>

namespace dsmsg {

inline char toLowerAscii(char c)
{
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
}

inline bool sameIgnoringCase(std::string_view a, std::string_view b)
{
    return std::ranges::equal(a, b, {}, toLowerAscii, toLowerAscii);
}

inline bool isOneOf(std::string_view text, std::initializer_list<std::string_view> words)
{
    return std::ranges::any_of(words, [text](std::string_view word) { return sameIgnoringCase(text, word); });
}

inline std::string_view withoutBlanks(std::string_view text)
{
    const std::size_t first = text.find_first_not_of(" \t");
    if (first == std::string_view::npos)
        return {};
    return text.substr(first, text.find_last_not_of(" \t") - first + 1);
}

/// A Content-Type without its parameters (RFC 9110, section 8.3.1).
inline std::string_view mediaType(std::string_view contentType)
{
    return withoutBlanks(contentType.substr(0, contentType.find(';')));
}

/// Takes the next element off `list`, which must not be empty.
inline std::string_view takeElement(std::string_view& list)
{
    const std::size_t comma = std::min(list.find(','), list.size());
    const std::string_view element = withoutBlanks(list.substr(0, comma));
    list.remove_prefix(std::min(comma + 1, list.size()));
    return element;
}

inline bool listHolds(std::string_view list, std::string_view wanted)
{
    while (!list.empty()) {
        if (sameIgnoringCase(takeElement(list), wanted))
            return true;
    }
    return false;
}

} // namespace dsmsg
