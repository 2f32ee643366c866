// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes a message of the cells of one row, once the meaning of each column is known.
#pragma once

#include <QStringList>

#include "core/base/Result.h"
#include "core/client/Types.h"

namespace dsmsg::drafts {

struct CsvColumn
{
    enum class Meaning
    {
        Nothing,
        Sender,
        Recipient,
        MsgId,
        IdSpace,
        Key,
        Group,
        ContentType,
        Time,
        OriginalTime, ///< by the sender's clock; `Time` is then the corrected one
        At,
        Ttl,
        Delay,
        Priority,
        Headers,
        Text,   ///< the payload is this text
        Json,   ///< the payload is this value
        Member, ///< of the payload, which is an object
    };
    QString name;
    Meaning meaning = Meaning::Nothing;
    qsizetype gaps = 0; ///< rows that leave it empty
};

class CsvCells
{
public:
    enum class Origin
    {
        Anywhere,
        Export ///< of the Messages page: blanks around a name were stored with it
    };
    CsvCells(char separator, Origin origin);

    /// Makes the message of a row. `cells` has at least one cell for each of `columns`.
    Result<client::Draft> read(const QList<CsvColumn>& columns, const QStringList& cells);
    /// How cells were interpreted so far; a sentence each.
    QStringList notes() const;

private:
    struct Parts
    {
        client::Draft draft;
        QString contentType;
        std::optional<double> originalTs;
    };

    Result<void> readCell(const CsvColumn& column, const QString& cell, Parts& parts);
    Result<void> readName(const QString& cell, QString& name) const;
    Result<void> readTime(const QString& cell, std::optional<double>& time);
    Result<void> readSeconds(const QString& cell, std::optional<double>& seconds) const;
    Result<void> readPriority(const QString& cell, std::optional<int>& priority);

    char separator_;
    Origin origin_;
    bool localTimes_ = false; ///< some were read in this computer's zone
};

} // namespace dsmsg::drafts

// A QList may move it as bytes, so no member may point into itself, as a std::string does.
Q_DECLARE_TYPEINFO(dsmsg::drafts::CsvColumn, Q_RELOCATABLE_TYPE);
