// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/topics/ValueText.h"

#include <algorithm>
#include <cmath>
#include <span>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/monitor/messages/PayloadText.h"

namespace dsmsg::monitor {

namespace {

constexpr qsizetype valueTextBytesMax = 16 << 20; ///< indenting makes a body several times larger
constexpr qsizetype valueLineCharactersMax = 500;
constexpr std::size_t comparedPairsMax = 4'000'000;
constexpr std::size_t linesAroundChange = 2;
constexpr qsizetype plottedNumbersMax = 100;

using ValueSpan = std::span<const ValueLine>;

/// Appends a diff, by the longest common subsequence. Beyond comparedPairsMax, all lines count as changed.
void appendChangedLines(ValueSpan before, ValueSpan after, std::vector<ValueLine>& lines)
{
    const std::size_t width = after.size() + 1;
    const bool compares = before.size() * after.size() <= comparedPairsMax;
    std::vector<int> common(compares ? (before.size() + 1) * width : 0);
    for (std::size_t i = before.size(); compares && i-- > 0;)
        for (std::size_t j = after.size(); j-- > 0;)
            common[i * width + j] = before[i].text == after[j].text
                                        ? common[(i + 1) * width + j + 1] + 1
                                        : std::max(common[(i + 1) * width + j], common[i * width + j + 1]);
    std::size_t i = 0;
    std::size_t j = 0;
    while (i < before.size() && j < after.size() && compares) {
        if (before[i].text == after[j].text) {
            lines.push_back(after[j++]);
            ++i;
        } else if (common[(i + 1) * width + j] >= common[i * width + j + 1]) {
            lines.push_back({before[i++].text, -1});
        } else {
            lines.push_back({after[j++].text, 1});
        }
    }
    for (const ValueLine& line : before.subspan(i))
        lines.push_back({line.text, -1});
    for (const ValueLine& line : after.subspan(j))
        lines.push_back({line.text, 1});
}

std::vector<ValueLine> linesNearChanges(const std::vector<ValueLine>& lines)
{
    std::vector<ValueLine> near;
    bool skips = false;
    for (std::size_t at = 0; at < lines.size(); ++at) {
        const std::size_t first = at - std::min(at, linesAroundChange);
        const ValueSpan around =
            ValueSpan(lines).subspan(first, std::min(at + linesAroundChange + 1, lines.size()) - first);
        const bool isNear =
            std::ranges::any_of(around, [](const ValueLine& line) { return line.change != 0; });
        if (isNear || !skips)
            near.push_back(isNear ? lines[at] : ValueLine{QStringLiteral("…")});
        skips = !isNear;
    }
    return near;
}

void collectNumbers(const QJsonValue& value, const QString& path, QMap<QString, double>& numbers)
{
    if (numbers.size() >= plottedNumbersMax)
        return;
    if (value.isObject()) {
        const QJsonObject object = value.toObject();
        for (auto member = object.begin(); member != object.end(); ++member)
            collectNumbers(member.value(), path.isEmpty() ? member.key() : path + u'.' + member.key(),
                           numbers);
    } else if (value.isArray()) {
        const QJsonArray array = value.toArray();
        for (qsizetype index = 0; index < array.size(); ++index)
            collectNumbers(array[index], path + u'[' + QString::number(index) + u']', numbers);
    } else if (value.isBool()) {
        numbers.insert(path, value.toBool() ? 1 : 0);
    } else {
        bool isNumber = value.isDouble();
        const double number = isNumber ? value.toDouble() : value.toString().toDouble(&isNumber);
        if (isNumber && std::isfinite(number))
            numbers.insert(path, number);
    }
}

} // namespace

bool isPlainText(const QByteArray& body)
{
    const auto isControl = [](char c) { return uchar(c) < ' ' && c != '\t' && c != '\n' && c != '\r'; };
    return QByteArrayView(body).isValidUtf8() && std::ranges::none_of(body, isControl);
}

std::vector<ValueLine> linesOfValue(const QByteArray& body)
{
    const PayloadView view = !isPlainText(body)                       ? hexDump(body, 8, valueTextBytesMax)
                             : QJsonDocument::fromJson(body).isNull() ? rawText(body, valueTextBytesMax)
                                                                      : prettyJson(body, valueTextBytesMax);
    std::vector<ValueLine> lines;
    for (QStringView line : QStringView(view.text).split(u'\n')) {
        if (line.endsWith(u'\r'))
            line.chop(1);
        do {
            qsizetype size = std::min(line.size(), valueLineCharactersMax);
            size += size < line.size() && line[size].isLowSurrogate() ? 1 : 0;
            lines.push_back({line.first(size).toString()});
            line = line.sliced(size);
        } while (!line.isEmpty());
    }
    if (!view.whole)
        lines.push_back({QStringLiteral("…")});
    return lines;
}

std::vector<ValueLine> differenceOfValues(const QByteArray& before, const QByteArray& after)
{
    const std::vector<ValueLine> old = linesOfValue(before);
    const std::vector<ValueLine> now = linesOfValue(after);
    const std::size_t shorter = std::min(old.size(), now.size());
    std::size_t head = 0;
    while (head < shorter && old[head].text == now[head].text)
        ++head;
    std::size_t tail = 0;
    while (head + tail < shorter && old[old.size() - 1 - tail].text == now[now.size() - 1 - tail].text)
        ++tail;
    std::vector<ValueLine> lines(now.begin(), now.begin() + std::ptrdiff_t(head));
    appendChangedLines(ValueSpan(old).subspan(head, old.size() - head - tail),
                       ValueSpan(now).subspan(head, now.size() - head - tail), lines);
    lines.insert(lines.end(), now.end() - std::ptrdiff_t(tail), now.end());
    return linesNearChanges(lines);
}

QMap<QString, double> numbersInValue(const QByteArray& body)
{
    QMap<QString, double> numbers;
    // The brackets let Qt parse a lone number. One that is no JSON, such as "+21.5", is read as a string.
    const QJsonArray wrapped = QJsonDocument::fromJson('[' + body + ']').array();
    collectNumbers(wrapped.size() == 1 ? wrapped.first() : QJsonValue(QString::fromUtf8(body)), {}, numbers);
    return numbers;
}

} // namespace dsmsg::monitor
