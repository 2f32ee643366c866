// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads one message from a file or a pipe: completely, however slowly it arrives, and as it was written.
#pragma once

#include <QByteArray>
#include <QString>
#include <QStringList>

#include "core/base/Result.h"

namespace dsmsg::cli {

struct Input
{
    QByteArray bytes;
    QByteArray type; ///< the content type, such as image/png; empty: a text
};

/// Reads the whole input; a text becomes UTF-8 without its last newline. `path`: "-" is stdin. `type`: the
/// content type, if one was given. Errors: a missing file, a text that is not valid, and an empty file, which
/// a failed program often leaves.
Result<Input> readInput(const QString& path, const QByteArray& type);
/// The TEXT of a command line, or stdin where there is none.
Result<Input> givenText(const QStringList& words, const QByteArray& type);
/// A text becomes a JSON string; with `isValue` it is one JSON value already. Typed input is unchanged.
Result<Input> asPayload(Input input, bool isValue);

} // namespace dsmsg::cli
