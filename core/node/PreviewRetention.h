// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>
#include <memory>

#include <QObject>

#include "core/messaging/RetentionPreview.h"

namespace dsmsg::node {

/// Reads what `rule` would remove at `now`, a page each turn of the event loop of the calling thread, so that
/// what else it has to do goes on. After a few seconds the answer is what was found until then. None comes
/// when `context`, which lives in that thread, is destroyed. The result expires when it is done.
std::weak_ptr<const void> previewRetention(QObject* context, std::unique_ptr<messaging::MessageReader> reader,
                                           const messaging::RetentionRule& rule, UnixTime now,
                                           messaging::RetentionPreview::Spared spared,
                                           std::function<void(Result<messaging::RetentionEffect>)> answer);

} // namespace dsmsg::node
