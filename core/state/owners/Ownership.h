// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps the OwnerLedger in step with the Orders that make things and revoke tokens, and carries out what
// becomes of a leaver's things. queues/dispatch/Leavers.h decides when.
#pragma once

#include "core/messaging/Bridges.h"
#include "core/messaging/Command.h"
#include "core/state/Cursors.h"
#include "core/state/sessions/SessionState.h"

namespace dsmsg::messaging {

class Ownership
{
public:
    /// All arguments outlive this. `access` is always the present one.
    Ownership(Store& store, const std::shared_ptr<const Access>& access, queues::QueueState& queues,
              SessionState& sessions, Cursors& cursors, BridgeRegistry& bridges)
        : store_(store)
        , access_(access)
        , queues_(queues)
        , owners_(queues.owners())
        , sessions_(sessions)
        , cursors_(cursors)
        , bridges_(bridges)
    {
    }

    void load() { isInStep_ = false; }
    void beginCommand(const CommandRules& rules, UnixTime stamp);

    /// Carries the order out. False: the limit of queues is reached.
    bool setQueue(const SetQueue& order);
    Result<OrderOutcome> setBridge(const SetBridge& order);
    /// False: the thing does not exist.
    bool claim(const Claim& order);

    /// Call this when the token is gone from `access`.
    void revoked(const Token& token, Seq lastSeq);
    /// Decides what becomes of an owner's things, or says why not. Its token is still to be revoked.
    std::optional<Error> depart(const Departure& order, Seq lastSeq);
    /// Appends the shared subscriptions that have ended to `changes`.
    Result<void> upkeep(const OwnerUpkeep& order, Seq lastSeq, std::vector<JobChange>& changes);

private:
    void adoptEarlierThings();
    /// Gives the token the queues without an owner that stand under its own names.
    void adoptQueuesOf(const Token& token);
    /// Makes leavers of the owners without a token whose names begin with `prefix`. They had the rights of
    /// `former`.
    void dismissOwnersWithoutToken(std::string_view prefix, Token former);
    void give(const Thing& thing, std::string_view token) { owners_.give(thing, token, *access_, stamp_); }
    Result<void> windUp(const Owner& leaver, const Thing& thing, std::vector<JobChange>& changes);
    Result<void> abandonBridge(const std::string& name, bool forgets);

    Store& store_;
    const std::shared_ptr<const Access>& access_;
    queues::QueueState& queues_;
    queues::OwnerLedger& owners_;
    SessionState& sessions_;
    Cursors& cursors_;
    BridgeRegistry& bridges_;
    // Of the command being applied.
    bool keepsOwners_ = false;
    bool fixesPurges_ = false;
    bool keepsOwed_ = false;
    UnixTime stamp_{};
    bool isInStep_ = false; ///< the ledger has been compared with the rest of the state since load()
};

} // namespace dsmsg::messaging
