// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads and writes whole files.
#pragma once

#include <QFile>

namespace dsmsg::test {

/// Empty if the file cannot be opened.
inline QByteArray readFile(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

inline QString readText(const QString& path)
{
    return QString::fromUtf8(readFile(path));
}

/// Creates the file or replaces its contents.
[[nodiscard]] inline bool writeFile(const QString& path, const QByteArray& bytes)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.flush();
}

} // namespace dsmsg::test
