// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads messages from a file: NDJSON (as `dsmsg send` takes it), JSON objects in a list or by themselves, or
// CSV with a line of names; and what the Messages page has exported. One bad line spoils only itself. Meant
// for another thread: it takes as long as the file is.
#pragma once

#include <atomic>
#include <functional>
#include <vector>

#include <QStringList>

#include "core/client/Types.h"

namespace dsmsg::drafts {

struct ImportedDraft
{
    int line = 0; ///< in the file, from 1
    client::Draft draft;
    int inLine = 1; ///< position within the line: JSON may have all messages on one

    /// Identifies the message within the file, for completed().
    QString number() const;
};

struct BadLine
{
    int line = 0;
    QString text; ///< what is wrong with it
};

struct ImportedFile
{
    QString format;  ///< "NDJSON", "JSON" or "CSV"
    QString problem; ///< why nothing could be read; "" when something was
    std::vector<ImportedDraft> drafts;
    QList<BadLine> bad; ///< the first of them
    qsizetype badCount = 0;
    qsizetype unaddressed = 0; ///< drafts that name no recipient
    QStringList notes;    ///< to be shown before sending, a sentence each
    QStringList doubts;   ///< rows that look as if they were no messages, in sentences
    client::Draft common; ///< for completed(): its id depends only on the file's contents
    bool isPlainTable = false; ///< it has no payload column, so it was probably not made for dsmsg
};

struct ImportLimits
{
    qint64 bytes = 256 << 20;
    std::size_t drafts = 1'048'576; ///< as many as a spreadsheet has rows
    qsizetype badLines = 1000;
};

/// `path`: "-" is stdin. `progress` gets a fraction from 0 to 1 now and then; `cancelled` is checked as
/// often.
ImportedFile readImport(const QString& path, const ImportLimits& limits,
                        const std::function<void(double)>& progress, const std::atomic<bool>& cancelled);

} // namespace dsmsg::drafts

// A QList may move it as bytes, so no member may point into itself, as a std::string does.
Q_DECLARE_TYPEINFO(dsmsg::drafts::BadLine, Q_RELOCATABLE_TYPE);
