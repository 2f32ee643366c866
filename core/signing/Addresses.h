// SPDX-License-Identifier: GPL-3.0-or-later
//
// The URL of a request, for sources that sign it. A source may sign a different spelling than it sends.
#pragma once

#include "core/signing/Kind.h"
#include "core/signing/Parts.h"

namespace dsmsg::signing {

/// Slices of a URL, without its fragment. Not QUrl, which would change the spelling.
struct Address
{
    explicit Address(std::string_view url);
    /// The URL without user and password, which are never signed.
    std::string text() const;

    std::string_view scheme; ///< with ://
    std::string_view user;   ///< with @
    std::string_view host;
    std::string_view port; ///< with :
    std::string_view path;
    std::string_view query; ///< without ?
};

/// Percent-encodes the characters that a query may not contain.
std::string asQuery(std::string_view text);
/// Percent-decodes only these characters.
std::string unescaped(std::string_view text, std::string_view characters);

/// All spellings of the URL that the source may have signed, without duplicates. `publicUrl` may be empty.
std::vector<std::string> spellingsOf(const Kind& kind, const Parts& request, std::string_view publicUrl);

} // namespace dsmsg::signing
