// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the columns of a CSV file mean. `sender`, `recipient`, `msg_id`, `ts`, `ttl` are what they are called;
// `payload` is a text, `payload_json` a JSON value. With neither, all other columns together are the payload,
// as an object of texts: so any table can be sent. A file that the Messages page has exported shows by its
// columns: there `payload` is JSON, and `corrected_ts` is the time. Beside a payload column, `headers`
// has the headers if its cells are JSON objects; older tables use that name for other things.
#pragma once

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
    /// Warnings if the first or last row looks like units or totals; a sentence each.
    QStringList doubts() const;

private:
    enum class Meaning
    {
        Nothing,
        Sender,
        Recipient,
        MsgId,
        Time,
        Ttl,
        Headers,
        Text,   ///< the payload is this text
        Json,   ///< the payload is this value
        Member, ///< of the payload, which is an object
    };
    struct Column
    {
        QString name;
        Meaning meaning = Meaning::Nothing;
        qsizetype gaps = 0; ///< rows that leave it empty
    };
    /// The first or last row of a table, which may hold units or totals instead of a message.
    struct EdgeRow
    {
        int line = 0;
        QList<qsizetype> gaps; ///< columns that it leaves empty
    };

    Meaning meaningOfHeaders(CsvReader rows, qsizetype column);
    Result<void> readField(const Column& column, const QString& field, client::Draft& draft);
    void noteGaps(const CsvReader::Row& row);
    QString namesOf(Meaning meaning) const;
    /// Names the text columns that are empty only in `row` and possibly in `other`.
    QString namesOfGaps(const EdgeRow& row, const EdgeRow& other) const;

    QList<Column> columns_;
    EdgeRow first_;
    EdgeRow last_;
    qsizetype rows_ = 0;
    int noHeadersLine_ = 0; ///< the first line that shows that the column `headers` has none
    char separator_ = ',';
    bool exported_ = false;   ///< by the Messages page
    bool localTimes_ = false; ///< some were read in this computer's zone
};

} // namespace dsmsg::drafts
