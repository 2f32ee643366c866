// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one place that decides what is wrong with the work. The leader judges queues, endpoints, inboxes and
// bridges. Each node judges the hooks and MQTT clients that it has refused itself.
#pragma once

#include "core/api/Caller.h"
#include "core/api/concerns/Concern.h"

namespace dsmsg::api {

/// Needs the right to observe.
void judgeWork(const Caller& caller, front::Then<Concerns> then);

} // namespace dsmsg::api
