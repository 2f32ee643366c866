// SPDX-License-Identifier: GPL-3.0-or-later
//
// The meaning of the columns of a CSV file, and the notes about them. `payload` is a text, `payload_json` a
// JSON value, and the other fields of a message have columns of their names. Without a payload column, all
// columns but `sender`, `recipient`, `msg_id`, `ts` and `ttl` form the payload, as an object of texts. So any
// table can be sent, also one with a `key` or a `group` of its own. An export of the Messages page is
// recognised by its columns: there `payload` is JSON, and `corrected_ts` is the time.
#pragma once

#include "app/drafts/CsvCells.h"
#include "app/drafts/CsvOddRows.h"
#include "app/drafts/CsvReader.h"
#include "core/base/Result.h"
#include "core/client/Types.h"

namespace dsmsg::drafts {

class CsvDrafts
{
public:
    /// The names of the columns, as readCsvHeader() gives them, and the rows below them. An error when there
    /// would be no payload.
    static Result<CsvDrafts> of(const QStringList& names, const CsvReader& rows);
    Result<client::Draft> read(const CsvReader::Row& row);
    /// Notes about the rows read so far, to be shown before they are sent; a sentence each.
    QStringList notes() const;
    /// Warnings if the first or last row looks like units or totals, if the names look like values, or if a
    /// part of the payload is left out; a sentence each.
    QStringList doubts() const;
    bool hasPayload() const { return hasPayload_; }

private:
    using Meaning = CsvColumn::Meaning;
    /// The first or last row of a table, which may hold units or totals instead of a message.
    struct EdgeRow
    {
        int line = 0;
        QList<qsizetype> gaps; ///< columns that it leaves empty
    };

    CsvDrafts(const QStringList& names, char separator);
    Meaning meaningOf(const QString& name, const QStringList& names, const CsvReader& rows);
    Meaning meaningOfHeaders(CsvReader rows, qsizetype column);
    void noteGaps(const CsvReader::Row& row);
    QString namesOf(Meaning meaning) const;
    /// Names the text columns that are empty only in `row` and possibly in `other`.
    QString namesOfGaps(const EdgeRow& row, const EdgeRow& other) const;
    /// Numbers the columns that have cells but no name, from column `first` on.
    QString unnamedFrom(qsizetype first) const;
    bool losesPayload() const;

    bool exported_;   ///< by the Messages page
    bool hasPayload_; ///< as a column of its own
    CsvCells cells_;
    CsvOddRows oddRows_;
    QList<CsvColumn> columns_;
    QStringList foreign_; ///< columns that are named like a field, but hold other data
    EdgeRow first_;
    EdgeRow last_;
    qsizetype rows_ = 0;
    int noHeadersLine_ = 0;  ///< the first line whose cell in the column `headers` holds no headers
    bool isNumbered_ = true; ///< the first column has whole numbers only
};

} // namespace dsmsg::drafts
