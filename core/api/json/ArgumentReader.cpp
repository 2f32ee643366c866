// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/ArgumentReader.h"

#include "core/api/Names.h"
#include "core/base/Nearest.h"

namespace dsmsg::api {

namespace {

/// The most characters of an unknown name that an answer repeats.
constexpr qsizetype shownMax = 64;

} // namespace

[[gnu::cold]] Refusal unknownName(const char* what, std::string_view name, Names names,
                                  std::string_view meant)
{
    const QString typed = QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size())).left(shownMax);
    QStringList known;
    for (const std::string_view each : names)
        known.append(QString::fromUtf8(each.data(), static_cast<qsizetype>(each.size())));
    QString reason = QStringLiteral("unknown %1 \"%2\"").arg(QLatin1String(what), typed);
    if (const QString near = meant.empty() ? nearest(typed.toLower(), known) : QString::fromUtf8(meant);
        !near.isEmpty())
        reason += QStringLiteral("; did you mean %1?").arg(near);
    else
        reason += QLatin1Char('.');
    const QString last = known.isEmpty() ? QStringLiteral("none") : known.takeLast();
    reason +=
        QStringLiteral(" Known here: %1.")
            .arg(known.isEmpty() ? last : known.join(QStringLiteral(", ")) + QStringLiteral(" and ") + last);
    return {400, reason.toStdString()};
}

std::optional<Refusal> checkMembers(const OtherMembers& others, Names names)
{
    if (!others.first.empty())
        return unknownName("member", decodeString(others.first).value_or(std::string(others.first)), names);
    if (!others.repeated.empty())
        return Refusal{400, "the member " + std::string(others.repeated) + " is given twice; give it once"};
    return std::nullopt;
}

std::optional<Refusal> readArguments(std::string_view body, const HttpLimits& limits, Names names,
                                     std::span<JsonValue> values, const ArrayReader* array)
{
    OtherMembers others;
    if (const auto read = readMembers(body, limits.jsonDepthMax, names, values, &others, array); !read)
        return Refusal{400, read.error().text};
    return checkMembers(others, names);
}

std::optional<Refusal> readText(std::string_view name, const JsonValue& value, std::size_t bytesMax,
                                std::string& text)
{
    if (value.missing())
        return std::nullopt;
    const auto decoded = value.kind == JsonKind::String ? decodeString(value.raw) : std::nullopt;
    if (!decoded || decoded->size() > bytesMax)
        return Refusal{400, std::string(name) + " must be a string of at most " + std::to_string(bytesMax) +
                                " bytes"};
    text = *decoded;
    return std::nullopt;
}

std::string inWords(const std::vector<std::string_view>& names, std::string_view quote)
{
    std::string text;
    for (std::size_t i = 0; i < names.size(); ++i) {
        text.append(i == 0 ? "" : i + 1 == names.size() ? " or " : ", ");
        text.append(quote).append(names[i]).append(quote);
    }
    return text;
}

std::optional<Refusal> checkPlainName(std::string_view name)
{
    constexpr std::size_t bytesMax = 100;
    const auto isPlain = [](unsigned char c) {
        return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.';
    };
    if (!name.empty() && name.size() <= bytesMax && !name.starts_with('.') &&
        std::ranges::all_of(name, isPlain))
        return std::nullopt;
    return Refusal{400, "name must be 1 to " + std::to_string(bytesMax) +
                            " ASCII letters, digits, - _ and dots, and not begin with a dot"};
}

} // namespace dsmsg::api
