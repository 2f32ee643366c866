// SPDX-License-Identifier: MIT
//
// Reads the answers of the routes that QueueAdmin and FlowAdmin ask (API.md). None: the object is not such an
// answer.
#pragma once

#include "core/client/FlowTypes.h"
#include "core/client/JsonText.h"
#include "core/client/QueueTypes.h"

namespace dsmsg::client {

std::optional<QueueList> readQueueList(const JsonObject& answer);
std::optional<QueueStatus> readQueueStatus(const JsonObject& answer);
std::optional<QueueSettings> readQueueSettings(const JsonObject& answer);
std::optional<QueueChange> readQueueChange(const JsonObject& answer);
std::optional<QueueChange> readGroupChange(const JsonObject& answer);
std::optional<GroupPage> readGroupPage(const JsonObject& answer);
std::optional<RelatedPage> readRelatedPage(const JsonObject& answer);
std::optional<JobPage> readJobPage(const JsonObject& answer);
std::optional<JobStatus> readOneJob(const JsonObject& answer);
std::optional<QList<Schedule>> readSchedules(const JsonObject& answer);
std::optional<Schedule> readOneSchedule(const JsonObject& answer);
std::optional<FlowStatus> readOneFlow(const JsonObject& answer);
std::optional<FlowPage> readFlowPage(const JsonObject& answer);

} // namespace dsmsg::client
