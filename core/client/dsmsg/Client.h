// SPDX-License-Identifier: MIT
//
// dsmsg for C++ programs: the one header to include. Everything works asynchronously in the thread that makes
// the client, which needs a running Qt event loop (QCoreApplication or any other); nothing throws, nothing
// blocks.
//
//     find_package(dsmsg REQUIRED)
//     target_link_libraries(program PRIVATE dsmsg::Client)
//
//     dsmsg::Client::Options options;
//     options.endpoints = *dsmsg::parseEndpoints("http://127.0.0.1:8000,8001,8002");
//     options.seed = dsmsg::systemSeed();
//     dsmsg::Client client(options);
//     client.send(draft, [](const dsmsg::SendResult& result) { ... });
//     auto subscription = client.subscribe(query, [](const dsmsg::Message& message) { ... });
//
// The types are documented where they are declared; units are in their types or names (std::chrono, Ts:
// seconds since the Unix epoch).
#pragma once

#include "core/client/Client.h"
#include "core/client/EndpointAdmin.h"
#include "core/client/FlowAdmin.h"
#include "core/client/QueueAdmin.h"

namespace dsmsg {

using client::Access;
using client::Ack;
using client::AfterFailure;
using client::Attempt;
using client::AttemptsQuery;
using client::Body;
using client::byName;
using client::Client;
using client::ClockOffset;
using client::DeadJobs;
using client::Draft;
using client::EndpointAdmin;
using client::FlowAdmin;
using client::FlowCounts;
using client::FlowHoldup;
using client::FlowPage;
using client::FlowsQuery;
using client::FlowState;
using client::flowStateNames;
using client::FlowStatus;
using client::GroupPage;
using client::GroupSettings;
using client::Headers;
using client::InboxPage;
using client::InboxQuery;
using client::JobAttempt;
using client::JobAwaits;
using client::JobId;
using client::JobOptions;
using client::JobPage;
using client::JobSelection;
using client::JobsQuery;
using client::JobState;
using client::JobStatus;
using client::jsonString;
using client::Message;
using client::MessageGap;
using client::MessagesQuery;
using client::NodeStatus;
using client::Order;
using client::Page;
using client::parallelThen;
using client::parseEndpoints;
using client::QueueAdmin;
using client::QueueChange;
using client::QueueJob;
using client::QueueList;
using client::QueueOutcome;
using client::QueueQuery;
using client::QueueResult;
using client::QueueSettings;
using client::QueuesQuery;
using client::QueueStatus;
using client::QueueWorker;
using client::QueueWorkerState;
using client::readAuthorities;
using client::readTokenFile;
using client::Receipt;
using client::RelatedJob;
using client::RelatedPage;
using client::Schedule;
using client::SendOutcome;
using client::SendResult;
using client::SendWindow;
using client::SubscribeQuery;
using client::Subscription;
using client::SubscriptionNotice;
using client::SubscriptionState;
using client::UniqueFor;

} // namespace dsmsg
