// SPDX-License-Identifier: GPL-3.0-or-later
//
// Parses CSV: RFC 4180 and common deviations, such as blanks around a quoted field and lines that end with a
// carriage return alone.
#pragma once

#include <optional>

#include <QByteArrayView>
#include <QStringList>

namespace dsmsg::drafts {

class CsvReader
{
public:
    /// `text` outlives it; it is UTF-8 without a byte-order mark.
    CsvReader(QByteArrayView text, char separator);

    struct Row
    {
        int line = 0; ///< of its first character, from 1
        QStringList fields;
        QString problem; ///< in words; then the fields are worth nothing
    };
    /// Skips rows whose fields are all blank. None: the end of the text.
    std::optional<Row> next();
    /// From here on, blanks behind a separator belong to it: "bob, hi".
    void passBlanks() { passesBlanks_ = true; }
    qsizetype position() const { return at_; }
    char separator() const { return separator_; }

private:
    std::optional<Row> take();
    bool takeQuoted(QByteArray& field);
    void passLineEnd();

    QByteArrayView text_;
    char separator_;
    bool passesBlanks_ = false;
    qsizetype at_ = 0;
    int line_ = 1;
};

} // namespace dsmsg::drafts
