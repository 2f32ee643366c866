// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a leader checks of each message before it accepts it: the rights of its client, its times, and the
// room. The front that received the message has checked the first two as well, but that node may be behind or
// run an earlier version.
#pragma once

#include <span>

#include "core/messaging/room/RoomGate.h"
#include "core/replica/Engine.h"
#include "core/replica/Part.h"
#include "core/replica/QuotaGate.h"
#include "core/replica/Workload.h"
#include "core/replica/forwarding/LeaderRequest.h"

namespace dsmsg::replica {

class Screening final : public Part
{
public:
    Screening(const Engine& engine, QuotaGate& quotas, Workload& workload)
        : engine_(engine)
        , quotas_(quotas)
        , workload_(workload)
    {
    }

    void follow(const RoomLook& look)
    {
        roomGate_ = look.gate;
        isFullOfSessions_ = look.isFullOfSessions;
    }
    bool isFullOfSessions() const { return isFullOfSessions_; }
    /// As whyNoRoom(), for a message that a worker sends from inside a job.
    std::string whyNoRoomForWorker(std::string_view recipient) const
    {
        return roomGate_ && roomGate_->isOverrun ? roomGate_->refusal(recipient) : std::string();
    }
    /// Why there is no room for a message to `recipient`; empty: there is.
    std::string whyNoRoom(std::string_view recipient) const
    {
        if (!quotas_.empty()) {
            if (std::string why = quotas_.refusal(recipient); !why.empty())
                return why;
        }
        return roomGate_ ? roomGate_->refusal(recipient) : std::string();
    }
    /// Counts an accepted message towards its quotas.
    void charge(const Draft& draft) const
    {
        if (!quotas_.empty())
            quotas_.accepted(draft.recipient, messaging::contentBytes(draft));
    }
    /// See messaging::FanOut.
    std::uint64_t copiesOf(std::string_view recipient) const
    {
        return fanOut_ ? fanOut_->copiesOf(recipient) : 0;
    }
    Workload& workload() const { return workload_; }
    /// Workload::note() for the longest run of one client among `submissions`.
    void noteLoad(std::span<const Submission> submissions) const;
    /// whyNoRoom() and charge() in one, on a copy of the gates, for another thread.
    std::function<std::string(std::string_view recipient, std::size_t bytes)> copyOfGates() const;
    messaging::TokenPtr tokenNamed(const std::string& name) const { return access_->named(name); }
    /// Whether Draft::fromJob counts for this client.
    bool isWorker(const messaging::Credential& credential) const;
    /// The answer to a submission that arrives at `now` and is not taken; none: it is taken.
    std::optional<SendResult> refusal(const Submission& submission, UnixTime now) const;
    /// As refusal(), without checking rights and room. Invalid: the draft has a flaw.
    static std::optional<Error> objection(const Draft& draft, UnixTime now);
    /// Why the client may not make a request that sends these messages; none: it may.
    std::optional<Error> denial(const Requester& requester, std::span<const Draft> sent) const;
    std::optional<Error> denial(const Requester& requester, LeaderRequest& request) const;
    /// Puts the message of a client that is not denied into its id space.
    void placeId(Draft& draft, const messaging::Credential& credential) const;
    /// Completes the request of a client that is not denied with what follows from its token.
    void bind(LeaderRequest& request, const messaging::Credential& credential) const;
    /// Whether an entry that is not applied yet may give one of these ids to another message.
    bool mayConflict(std::span<const messaging::Message> messages) const;

    void applied(const StateReport& report) override;

private:
    messaging::TokenPtr principalOf(const messaging::Credential& credential) const;
    std::optional<Denied> denial(const Submission& submission) const;
    /// messaging::whyReserved() for a client. The nodes' own messages pass.
    std::string whyReserved(const messaging::Credential& credential, const Draft& draft) const;

    const Engine& engine_;
    QuotaGate& quotas_;
    Workload& workload_;
    std::shared_ptr<const messaging::RoomGate> roomGate_; ///< null: the room refuses nobody
    bool isFullOfSessions_ = false;
    std::shared_ptr<const messaging::FanOut> fanOut_;
    std::shared_ptr<const messaging::Access> access_ = std::make_shared<const messaging::Access>();
};

} // namespace dsmsg::replica
