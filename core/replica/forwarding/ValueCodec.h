// SPDX-License-Identifier: GPL-3.0-or-later
//
// The values inside requests for the leader and their answers (RequestCodec.h), as nodes send them.
#pragma once

#include <tuple>

#include "core/messaging/MessageCodec.h"
#include "core/replica/Submission.h"
#include "core/replica/forwarding/Codec.h"
#include "core/replica/forwarding/LeaderRequest.h"

namespace dsmsg::replica::wire {

// --- values that have an encoding of their own ---

inline void parts(Out& out, const messaging::Properties& properties)
{
    messaging::writeProperties(out.cbor(), properties);
}

inline void parts(In& in, messaging::Properties& properties)
{
    properties = messaging::readProperties(in.cbor());
}

inline void parts(Out& out, const messaging::Message& message)
{
    CborWriter encoded(128 + messaging::contentBytes(message));
    messaging::encodeMessage(encoded, message);
    out.item(encoded.buffer());
}

inline void parts(In& in, messaging::Message& message)
{
    const auto view = messaging::decodeMessage(in.cbor().bytes());
    if (!view)
        return in.fail();
    message = view->toMessage();
}

template <class Order>
concept InLog = A<Order, messaging::RetentionRule> || A<Order, messaging::SetToken> ||
    A<Order, messaging::SetBridge> || A<Order, messaging::SetSchedule> || A<Order, messaging::SessionSteps> ||
    A<Order, messaging::Room> || A<Order, messaging::Departure> || A<Order, messaging::BackupNote>;

void parts(Out& out, const InLog auto& order)
{
    CborWriter encoded;
    messaging::writeOrder(encoded, order);
    out.item(encoded.buffer());
}

template <InLog Order>
void parts(In& in, Order& order)
{
    CborReader encoded(in.cbor().bytes());
    messaging::Order read = messaging::readOrder(encoded);
    if (!encoded.finished() || !std::holds_alternative<Order>(read))
        return in.fail();
    order = std::get<Order>(std::move(read));
}

/// The default of these types is no valid value, so a record must not end before them.
template <class T>
concept Required =
    InLog<T> || A<T, messaging::Message> || A<T, std::shared_ptr<const messaging::StoredMessage>>;

void missing(In& in, const Required auto&)
{
    in.fail();
}

inline void parts(Out& out, const raft::Configuration& members)
{
    out.item(raft::encodeConfiguration(members));
}

inline void parts(In& in, raft::Configuration& members)
{
    auto read = raft::decodeConfiguration(in.cbor().bytes());
    if (!read)
        return in.fail();
    members = std::move(*read);
}

inline void parts(Out& out, const messaging::Subscription& subscription)
{
    messaging::writeSubscription(out.cbor(), subscription);
}

inline void parts(In& in, messaging::Subscription& subscription)
{
    subscription = messaging::readSubscription(in.cbor());
}

inline void parts(Out& out, const messaging::steps::Progress& progress)
{
    messaging::writeProgress(out.cbor(), progress);
}

inline void parts(In& in, messaging::steps::Progress& progress)
{
    progress = messaging::readProgress(in.cbor());
}

template <std::size_t Size>
void parts(Out& out, const std::array<std::uint64_t, Size>& numbers)
{
    out.cbor().array(Size);
    for (const std::uint64_t number : numbers)
        out.item(number);
}

template <std::size_t Size>
void parts(In& in, std::array<std::uint64_t, Size>& numbers)
{
    if (in.cbor().array() != Size)
        return in.fail();
    for (std::uint64_t& number : numbers)
        in.item(number);
}

/// The last value of each enumeration.
inline constexpr std::tuple lastValues{Error::Kind::OverLimit,
                                       messaging::Credential::Kind::Vouched,
                                       messaging::Act::Backup,
                                       messaging::JobState::Cancelled,
                                       messaging::JobStatus::Purged,
                                       messaging::Holder::Kind::Ttl,
                                       messaging::LinkState::Removed,
                                       queues::ShowJob::List::Successors,
                                       queues::ShowQueues::Sort::Dead,
                                       queues::ChangeJob::Action::Stop,
                                       queues::SettleAction::Stopping,
                                       queues::MemberState::Done,
                                       queues::FlowState::Done,
                                       queues::Flow::Stop::Cancellation,
                                       queues::PurgeQueue::What::Queue,
                                       queues::ReviveJobs::Which::All,
                                       queues::ShowJobs::Attempts::Failed,
                                       RemoveMessage::Outcome::AlreadyRemoved,
                                       raft::MemberChange::Kind::Rebind,
                                       raft::MemberRole::Joining,
                                       messaging::StepRefusal::SessionsFillRoom,
                                       AckLevel::All,
                                       Unavailable::Fate::Committed,
                                       Denied::Cause::NoRoom,
                                       messaging::CorrectionMethod::Hybrid};

template <class Enumeration>
constexpr Enumeration lastOf(In&, Enumeration)
{
    return std::get<Enumeration>(lastValues);
}

} // namespace dsmsg::replica::wire
