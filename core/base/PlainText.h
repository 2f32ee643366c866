// SPDX-License-Identifier: MIT
//
// Converts text from editors and pipes to UTF-8 without a byte-order mark. Only encodings that are certain
// are converted: a guess at a code page would alter names and payloads unnoticed.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <QStringConverter>

#include "core/base/Result.h"

namespace dsmsg {

/// Converts to plain UTF-8. `bytes` are UTF-8, with or without a byte-order mark, or UTF-16, which is
/// recognized by its mark or by the zero byte of its first character. Anything else is refused, with an error
/// that begins with the place: "line 3 is not UTF-8: ...".
Result<std::string> plainText(std::string_view bytes);

/// As plainText(), for one line of a text that is not UTF-16. The error has no line number.
Result<std::string> plainLine(std::string_view line);

/// Strips the byte-order mark of UTF-8, which also appears where two files were concatenated.
std::string_view withoutMark(std::string_view text);

/// Whether plainText() would convert `bytes`: they are UTF-16, or begin with a byte-order mark.
bool isMarked(std::string_view bytes);

/// As plainText(), for text that comes in pieces, of any size, and is read by lines: UTF-16 becomes UTF-8,
/// everything else stays as it is, for plainText() to judge each line.
class PlainTextPieces
{
public:
    /// Returns the text that can be converted so far; an empty piece is the end. Refused: damaged UTF-16.
    Result<std::string> add(std::string_view piece);

private:
    std::string untold_;
    bool begun_ = false;
    std::optional<QStringConverter::Encoding> utf16_;
};

} // namespace dsmsg
