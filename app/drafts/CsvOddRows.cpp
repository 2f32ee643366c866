// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/drafts/CsvOddRows.h"

#include <algorithm>
#include <cmath>

#include <QRegularExpression>

namespace dsmsg::drafts {

using namespace Qt::StringLiterals;

namespace {

/// The fewest rows in which to look for a total. With fewer, the last number is too often the sum by chance.
constexpr qsizetype summedRowsMin = 4;

/// Parses a number, or an amount such as "$1,234.50" or "1.234,50 €".
std::optional<double> amountIn(const QString& cell)
{
    static const QRegularExpression amount(
        QStringLiteral(R"(^\p{Sc}? ?(-?\d{1,15}(?:[.,' ]\d{3})*)(?:[.,](\d{1,15}))? ?\p{Sc}?$)"));
    const QRegularExpressionMatch match = amount.match(cell);
    if (!match.hasMatch())
        return std::nullopt;
    QString whole = match.captured(1);
    whole.removeIf([](QChar c) { return !c.isDigit() && c != u'-'; });
    return (whole + u'.' + match.captured(2) + u'0').toDouble();
}

/// Replaces each number by 0, so that "SKU-12" and "SKU-7" have the same shape.
QString shapeOf(QString cell)
{
    static const QRegularExpression digits(QStringLiteral(R"(\d+)"));
    return cell.replace(digits, u"0"_s);
}

bool isLabelOfTotal(const QString& cell)
{
    static const QRegularExpression label(
        QStringLiteral(
            R"(^(?:(?:grand |sub-?)?totals?(?: général)?|totale|totaal|sum|suma|somme|(?:gesamt|zwischen)?summe|gesamt(?:ergebnis)?|итого|合计|合計) ?:?$)"),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);
    return label.match(cell).hasMatch();
}

} // namespace

CsvOddRows::CsvOddRows(const QStringList& names)
{
    for (const QString& name : names)
        columns_.push_back({name});
}

void CsvOddRows::read(const CsvReader::Row& row)
{
    ++rows_;
    lastLine_ = row.line;
    QString label;
    for (qsizetype i = 0; i < std::ssize(columns_); ++i) {
        Column& column = columns_[std::size_t(i)];
        const QString cell = row.fields[i].trimmed();
        label = label.isEmpty() ? cell : label;
        column.recurs = column.recurs || (!cell.isEmpty() && cell == column.name);
        column.isAlike = column.isAlike && shapeOf(cell) == shapeOf(column.name);
        column.sum += column.last.value_or(0);
        column.last = column.isNumeric ? amountIn(cell) : std::nullopt;
        column.isNumeric = column.last || cell.isEmpty();
    }
    if (labelledLine_ == 0 && rows_ > 1 && isLabelOfTotal(label) &&
        std::ranges::any_of(row.fields,
                            [](const QString& cell) { return amountIn(cell.trimmed()).has_value(); }))
        labelledLine_ = row.line;
}

QString CsvOddRows::valueAmongNames() const
{
    // Tables of figures have years, months or days as the names of their columns.
    static const QRegularExpression value(QStringLiteral(
        R"(^\S+@\S+\.\S+$|^\w+://|^(?:~|\.{0,2})/\S|^[A-Z]:\\|\.(?i:jpe?g|png|gif|pdf|mp[34]|csv|txt|docx|xlsx)$|^\d{4}-\d\d-\d\d[T ]\d)"));
    static const QRegularExpression year(QStringLiteral(R"(^(?:19|20)\d\d$)"));
    static const QRegularExpression day(QStringLiteral(R"(^\d{1,4}[-./]\d\d?[-./]\d{1,4}$)"));
    for (const Column& column : columns_) {
        const bool isNumber =
            amountIn(column.name) && !year.match(column.name).hasMatch() && column.isNumeric;
        const bool isDay = day.match(column.name).hasMatch() && !column.isNumeric;
        if (column.recurs || (column.isAlike && !column.isNumeric) || isNumber || isDay ||
            value.match(column.name).hasMatch())
            return column.name;
    }
    return {};
}

int CsvOddRows::totalsLine() const
{
    if (labelledLine_ != 0 || rows_ < summedRowsMin)
        return labelledLine_;
    bool isSum = false;
    for (const Column& column : columns_) {
        if (column.last && std::abs(*column.last - column.sum) > 0.005)
            return 0;
        isSum = isSum || column.last.value_or(0) != 0;
    }
    return isSum ? lastLine_ : 0;
}

} // namespace dsmsg::drafts
