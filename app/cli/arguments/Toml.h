// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads TOML into plain values with their lines. Only this source needs toml++, and with it exceptions.
#pragma once

#include <vector>

#include <QString>

#include "core/base/Result.h"

namespace dsmsg::cli {

struct TomlValue
{
    enum class Type
    {
        Table,
        List,
        Text, ///< also a date or a time
        Other ///< a number or a truth value
    };
    Type type = Type::Table;
    QString key{};  ///< in its table
    QString text{}; ///< of Other: as JSON writes it; empty for inf and nan
    int line = 0;
    std::vector<TomlValue> items{}; ///< in the order of the file
};

/// `content` may have a byte-order mark, or be UTF-16. An error names `path` and the line.
Result<TomlValue> readToml(const QString& path, const QByteArray& content);

/// Resolves `path` as a shell would, but relative to the file that names it.
QString locatedBeside(const QString& file, const QString& path);

} // namespace dsmsg::cli
