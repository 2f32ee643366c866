// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/JsonTable.h"

#include "app/cli/arguments/When.h"
#include "app/cli/output/Console.h"

namespace dsmsg::cli {

QString timeCell(const QJsonObject& entry, const char* key)
{
    const QJsonValue time = entry[QLatin1String(key)];
    return time.isDouble() ? localTime(time.toDouble()) : QString();
}

QString jsonTable(const QJsonArray& entries, std::span<const ListColumn> columns)
{
    QList<Table::Column> titles;
    for (const ListColumn& column : columns)
        titles.append({column.title});
    Table table(titles);
    for (const auto& entry : entries) {
        QList<Table::Cell> cells;
        for (const ListColumn& column : columns)
            cells.append({printable(column.text(entry.toObject(), column.key))});
        table.addRow(cells);
    }
    return table.lines().join(u'\n');
}

QString jsonFields(const QJsonObject& entry, std::span<const ListColumn> columns)
{
    std::size_t width = 0;
    for (const ListColumn& column : columns)
        width = std::max(width, qstrlen(column.title));
    QStringList lines;
    for (const ListColumn& column : columns) {
        if (const QString text = column.text(entry, column.key); !text.isEmpty())
            lines.append(QString::fromUtf8(column.title).leftJustified(qsizetype(width) + 2) +
                         printable(text));
    }
    return lines.join(u'\n');
}

void printObjects(const QJsonArray& entries)
{
    for (const auto& entry : entries)
        print(compact(entry.toObject()));
}

} // namespace dsmsg::cli
