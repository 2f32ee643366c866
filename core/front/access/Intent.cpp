// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/access/Intent.h"

#include <algorithm>

namespace dsmsg::front {

namespace {

// clang-format off
/// A request without its own overload needs an administrator.
Intent intentOf(const auto&) { return {operations::administerCluster}; }
template <queues::ChangesQueues Request>
Intent intentOf(const Request& request) { return {operations::manage, request.queue, Subject::Queue}; }
Intent intentOf(const queues::TakeJobs& request) { return {operations::consume, request.queue, Subject::Queue}; }
Intent intentOf(const queues::SettleJobs& request) { return {operations::consume, request.queue, Subject::Queue}; }
Intent intentOf(const queues::ShowQueues& request) { return {request.queue ? operations::inspectQueue : operations::listQueues, request.queue.value_or(""), Subject::Queue}; }
template <queues::ReadsQueues Request>
Intent intentOf(const Request& request) { return {operations::inspectQueue, request.queue, Subject::Queue}; }
Intent intentOf(const queues::ShowJob& request) { return {operations::followJob, request.queue, Subject::Queue}; }
Intent intentOf(const queues::ShowFlow&) { return {operations::followFlow}; }
Intent intentOf(const queues::ShowFlows&) { return {operations::followFlow}; }
Intent intentOf(const queues::ChangeFlow&) { return {operations::manageFlow}; }
Intent intentOf(const replica::SendGraph& request) { return {operations::publish, request.drafts.front().recipient}; }
Intent intentOf(const replica::AckInbox& request) { return {operations::consume, request.cursor.recipient, Subject::Inbox}; }
Intent intentOf(const replica::SetInbox& request) { return {operations::manage, request.order.recipient, Subject::Inbox}; }
Intent intentOf(const replica::ChangeToken& request) { return {request.order.token ? operations::createToken : operations::administerCluster}; }
Intent intentOf(const replica::NoteBridge& request) { return {request.order.bridge && !request.order.bridge->acceptsLoss ? operations::consume : operations::manage, request.order.name, Subject::Other, Code::Unavailable}; }
Intent intentOf(const replica::NoteBackup& request) { return {.operation = request.note.isSet() ? operations::noteBackup : operations::administerCluster, .refused = Code::Unavailable}; }
Intent intentOf(const replica::SetRetention&) { return {.operation = operations::administerCluster, .refused = Code::Unavailable}; }
Intent intentOf(const replica::PreviewRetention&) { return {.operation = operations::previewRetention, .refused = Code::Unavailable}; }
Intent intentOf(const replica::SetRoom&) { return {.operation = operations::administerCluster, .refused = Code::Unavailable}; }
Intent intentOf(const replica::ShowRoom&) { return {.operation = operations::showRoom, .refused = Code::Unavailable}; }
Intent intentOf(const replica::ForceDelivery&) { return {.operation = operations::administerCluster, .refused = Code::Unavailable}; }
Intent intentOf(const replica::TransferLeadership&) { return {.operation = operations::administerCluster, .refused = Code::Unavailable}; }
// clang-format on

/// A queue that drops done jobs removes messages, for all their readers.
Intent intentOf(const queues::ChangeQueue& request)
{
    return {request.rule.values.keepDone ? operations::administerCluster : operations::manage, request.queue,
            Subject::Queue};
}

/// A node may ask to join the cluster, and for no other change.
Intent intentOf(const replica::ChangeMembers& request)
{
    const auto adds = [](const raft::MemberChange& change) {
        return change.kind == raft::MemberChange::Kind::Add;
    };
    const bool onlyAdds = std::ranges::all_of(request.changes, adds);
    return {.operation = onlyAdds ? operations::addMember : operations::administerCluster,
            .refused = Code::Unavailable};
}

/// The queue of an endpoint needs the right to that endpoint.
Intent forEndpoints(Intent intent)
{
    if (intent.subject == Subject::Queue && intent.operation.right != Right::Administer &&
        intent.name.starts_with(messaging::endpointPrefix)) {
        intent.operation.right = Right::Endpoint;
        intent.name.erase(0, messaging::endpointPrefix.size());
        intent.subject = Subject::Endpoint;
    }
    return intent;
}

} // namespace

Intent intentOfRequest(const replica::LeaderRequest& request)
{
    return forEndpoints(std::visit([](const auto& typed) { return intentOf(typed); }, request));
}

} // namespace dsmsg::front
