// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include "app/cli/calls/EachNode.h"

namespace dsmsg::cli {

/// The nodes' answers to GET /concerns as one list. It calls the work well only if the leader and all other
/// nodes that were asked have judged it, and the caller knows of no `gaps` in that.
QStringList concernsInWords(const QList<NodeAnswer>& answers, QStringList gaps);

} // namespace dsmsg::cli
