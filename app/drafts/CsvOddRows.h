// SPDX-License-Identifier: GPL-3.0-or-later
//
// Notices rows of a table that are probably no messages, although none of their cells is empty: a first line
// that holds values instead of names, and totals.
#pragma once

#include <optional>
#include <vector>

#include "app/drafts/CsvReader.h"

namespace dsmsg::drafts {

class CsvOddRows
{
public:
    explicit CsvOddRows(const QStringList& names);

    /// Examines the next row, which must have a field for each column name.
    void read(const CsvReader::Row& row);
    /// A cell of the first line that seems to be a value; empty: all seem to be names.
    QString valueAmongNames() const;
    /// The first line that seems to hold totals; 0: none.
    int totalsLine() const;

private:
    struct Column
    {
        QString name;
        bool recurs = false;   ///< a cell equals the name
        bool isAlike = true;   ///< all cells differ from the name only in their numbers
        bool isNumeric = true; ///< in all rows so far
        double sum = 0;        ///< of all rows but the last
        std::optional<double> last{};
    };

    std::vector<Column> columns_;
    qsizetype rows_ = 0;
    int lastLine_ = 0;
    int labelledLine_ = 0; ///< the first one that calls itself a total
};

} // namespace dsmsg::drafts
