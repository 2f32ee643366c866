// SPDX-License-Identifier: GPL-3.0-or-later
//
// The file of a token during its rotation. The new secret is written to FILE.new before it is sent, and
// replaces FILE when the cluster has it. So FILE or FILE.new is valid, wherever the command is interrupted.
#pragma once

#include <QByteArray>
#include <QString>

#include "core/base/Result.h"

namespace dsmsg::cli {

struct SecretFile
{
    QString path;    ///< with symbolic links resolved
    QString pending; ///< FILE.new
    QByteArray secret;
    bool isResumed = false; ///< `pending` is of an earlier run, so the cluster may have the secret already

    /// Writes a new secret to `pending`, with the owner and permissions of FILE, or reads the one that is
    /// there.
    static Result<SecretFile> prepare(const QString& path);
    Result<void> replace() const;
};

} // namespace dsmsg::cli
