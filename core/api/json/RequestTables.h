// SPDX-License-Identifier: GPL-3.0-or-later
//
// The members of administrative requests that no stored record has. A route reads them together with the
// fields of its record (RecordJson.h), and OpenAPI describes them by the same tables.
#pragma once

#include "core/messaging/records/Record.h"

namespace dsmsg::api::requests {

extern const messaging::Table queueChange;    ///< fills a queues::ChangeQueue
extern const messaging::Table scheduleChange; ///< fills a queues::ChangeSchedule
extern const messaging::Table endpointRule; ///< the fields of a messaging::QueueRule that an endpoint offers
extern const messaging::Table endpointCreation; ///< fills a queues::ChangeQueue
extern const messaging::Table endpointChange;   ///< fills a queues::EndpointChange
extern const messaging::Table tokenCreation;    ///< this and the next two fill a replica::AmendToken
extern const messaging::Table tokenChange;
extern const messaging::Table tokenRotation;
extern const messaging::Table hookCreation; ///< this and the next fill a replica::ChangeHook
extern const messaging::Table hookChange;

} // namespace dsmsg::api::requests
