// SPDX-License-Identifier: GPL-3.0-or-later
//
// Formats flows for people.
#pragma once

#include "core/client/FlowTypes.h"

namespace dsmsg::cli {

QStringList flowsInWords(const QList<client::FlowStatus>& flows);
QStringList flowInWords(const client::FlowStatus& flow);
/// The jobs that a cancellation would end.
quint64 unfinishedJobsOf(const client::FlowStatus& flow);

} // namespace dsmsg::cli
