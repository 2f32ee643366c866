// SPDX-License-Identifier: GPL-3.0-or-later
//
// The values of core/messaging/jobs, which nearly every line of this layer names.
#pragma once

#include "core/messaging/jobs/Flows.h"
#include "core/messaging/jobs/JobLinks.h"
#include "core/messaging/jobs/JobOptions.h"
#include "core/messaging/jobs/JobStatus.h"
#include "core/messaging/jobs/Jobs.h"
#include "core/messaging/jobs/Schedule.h"

namespace dsmsg::queues {

using messaging::Attempt;
using messaging::FlowChange;
using messaging::Group;
using messaging::Job;
using messaging::JobChange;
using messaging::JobNote;
using messaging::JobOptions;
using messaging::JobState;
using messaging::JobStatus;
using messaging::LinkState;
using messaging::OutputStep;
using messaging::QueueRule;
using messaging::Schedule;
using messaging::SetSchedule;
using messaging::StatusSet;
using messaging::Suspicion;

} // namespace dsmsg::queues
