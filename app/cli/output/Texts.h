// SPDX-License-Identifier: GPL-3.0-or-later
//
// Builds texts. The command has a thousand of them, and u"..."_s and filled() compile to half the code of
// QStringLiteral and QString::arg(), or less.
#pragma once

#include <concepts>
#include <initializer_list>
#include <string>

#include <QString>

namespace dsmsg {

using namespace Qt::StringLiterals;

namespace texts {

QString of(const QString& text);
QString of(const char* utf8);
QString of(const std::string& utf8);
template <class Number>
requires(std::is_arithmetic_v<Number> && !std::same_as<Number, char>) QString of(Number number)
{
    return QString::number(number);
}

/// Refers to a value of any type. The caller of filled() has no strings to make and to destroy.
struct Filler
{
    const void* value;
    QString (*text)(const void* value);
};
template <class Value>
QString ofPointer(const void* value)
{
    return of(*static_cast<const Value*>(value));
}
QString fill(const char* format, std::initializer_list<Filler> values);

} // namespace texts

/// `format` with %1 to %9 replaced by texts and numbers. A % within a value stays as it is.
template <class... Values>
QString filled(const char* format, const Values&... values)
{
    return texts::fill(format,
                       {texts::Filler{static_cast<const void*>(&values), texts::ofPointer<Values>}...});
}

} // namespace dsmsg
