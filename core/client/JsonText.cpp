// SPDX-License-Identifier: MIT
#include "core/client/JsonText.h"

#include <algorithm>
#include <charconv>

namespace dsmsg::client {

namespace {

constexpr std::uint32_t depthMax = 1024;
constexpr std::size_t membersUsual = 16; // the usual number of members of a message
constexpr std::string_view byteOrderMark = "\xEF\xBB\xBF";

template <class Number>
std::optional<Number> parsed(const JsonValue& value)
{
    Number number{};
    const char* end = value.raw.data() + value.raw.size();
    if (value.kind != JsonKind::Number)
        return std::nullopt;
    const auto read = std::from_chars(value.raw.data(), end, number);
    return read.ec == std::errc() && read.ptr == end ? std::optional(number) : std::nullopt;
}

/// Decodes the escape at `at`, which is just after the backslash, and moves `at` past it.
QChar escaped(std::string_view text, std::size_t& at)
{
    constexpr std::string_view letters = "bfnrt";
    constexpr std::string_view meant = "\b\f\n\r\t";
    const char letter = text[at++];
    if (letter == 'u') {
        // Half of a surrogate pair is returned as it is; the next escape completes it.
        char16_t unit = 0;
        for (const std::size_t end = at + 4; at < end; ++at)
            unit = char16_t(unit * 16 + std::string_view("0123456789abcdef").find(char(text[at] | 0x20)));
        return unit;
    }
    const std::size_t which = letters.find(letter);
    return QLatin1Char(which == std::string_view::npos ? letter : meant[which]);
}

} // namespace

JsonScanner scannerOf(std::string_view text)
{
    return {text, depthMax};
}

std::string_view viewOf(const QByteArray& text)
{
    return {text.data(), std::size_t(text.size())};
}

QByteArray bytesOf(std::string_view view)
{
    return {view.data(), qsizetype(view.size())};
}

QString textOf(const JsonValue& value)
{
    QString text;
    if (value.kind != JsonKind::String)
        return text;
    const std::string_view inner = value.raw.substr(1, value.raw.size() - 2);
    for (std::size_t at = 0; at < inner.size();) {
        // QString::fromUtf8() drops a byte-order mark at the start.
        for (; inner.substr(at).starts_with(byteOrderMark); at += byteOrderMark.size())
            text += QChar(QChar::ByteOrderMark);
        const std::size_t plain = std::min(inner.find('\\', at), inner.size());
        text += QString::fromUtf8(inner.data() + at, qsizetype(plain - at));
        at = plain + 1;
        if (plain < inner.size())
            text += escaped(inner, at);
    }
    return text;
}

quint64 counter(const JsonValue& value)
{
    return counterOf(value).value_or(0);
}

bool isTrue(const JsonValue& value)
{
    return value.raw == "true";
}

std::optional<quint64> counterOf(const JsonValue& value)
{
    return parsed<quint64>(value);
}

std::optional<double> numberOf(const JsonValue& value)
{
    return parsed<double>(value);
}

JsonObject::JsonObject(std::string_view text)
{
    JsonScanner scanner = scannerOf(text);
    if (!scan(scanner) || !scanner.atEnd())
        members_.clear();
}

bool JsonObject::scan(JsonScanner& scanner)
{
    members_.clear();
    members_.reserve(membersUsual);
    if (!scanner.at('{'))
        return false;
    const std::size_t start = scanner.position();
    const bool valid = eachMember(scanner, [&](std::string_view name) { return add(name, scanner); });
    raw_ = scanner.since(start);
    return valid;
}

bool JsonObject::add(std::string_view name, JsonScanner& scanner)
{
    return scanner.value(members_.emplace_back(name, JsonValue()).second);
}

JsonValue JsonObject::operator[](std::string_view name) const
{
    const auto found = std::ranges::find(members_, name, [](const auto& member) { return member.first; });
    return found == members_.end() ? JsonValue() : found->second;
}

} // namespace dsmsg::client
