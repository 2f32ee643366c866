// SPDX-License-Identifier: GPL-3.0-or-later
//
// The members of administrative requests that no stored record has. A route reads them together with the
// fields of its record (RecordJson.h), and OpenAPI describes them by the same tables.
#pragma once

#include "core/messaging/records/Record.h"

namespace dsmsg::api::requests {

extern const messaging::Table queueChange;    ///< of a queues::ChangeQueue
extern const messaging::Table scheduleChange; ///< of a queues::ChangeSchedule
extern const messaging::Table endpointRule; ///< the fields of a messaging::QueueRule that an endpoint offers
extern const messaging::Table endpointCreation; ///< of a queues::ChangeQueue
extern const messaging::Table endpointChange;   ///< of a queues::EndpointChange
extern const messaging::Table tokenCreation;  ///< of a replica::AmendToken, as the next two
extern const messaging::Table tokenChange;
extern const messaging::Table tokenRotation;
extern const messaging::Table hookCreation; ///< of a replica::ChangeHook, as the next one
extern const messaging::Table hookChange;

} // namespace dsmsg::api::requests
