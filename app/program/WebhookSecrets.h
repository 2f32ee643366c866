// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the secrets that sign webhooks from a file, as people save them.
#pragma once

#include <QStringList>

#include "core/base/Result.h"

namespace dsmsg::app {

/// Reads a secret from each line that is not empty, trimmed; at least one. If the file has secrets that begin
/// with whsec_, only those count, without what stands around them. No error contains a secret.
Result<QStringList> readWebhookSecrets(const QString& path);

} // namespace dsmsg::app
