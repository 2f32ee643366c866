// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/TokenWatch.h"

namespace dsmsg::replica {

namespace {

constexpr Milliseconds waitAlone{1000};
constexpr Milliseconds waitWithPeers{3000}; ///< long enough for a few elections
constexpr Milliseconds askWhileAwaited{20};
constexpr Milliseconds askAgainAfter{250};

} // namespace

TokenWatch::TokenWatch(Engine& engine, ServerId self, const raft::Restored& log)
    : engine_(engine)
    , self_(self)
    , started_(engine.now())
{
    findAdmission(log.base);
    findAdmission(log.configurationEntries);
}

void TokenWatch::findAdmission(const raft::LogBase& base)
{
    if (!admitted_ && base.configuration.find(self_) != nullptr)
        admitted_ = base.index;
}

void TokenWatch::findAdmission(const std::vector<raft::EntryPtr>& entries)
{
    for (const raft::EntryPtr& entry : entries) {
        if (admitted_)
            return;
        if (entry->kind != raft::EntryKind::Form && entry->kind != raft::EntryKind::Configuration)
            continue;
        if (const auto members = raft::decodeConfiguration(entry->data))
            findAdmission({entry->index, entry->term, *members});
    }
}

TokenKnowledge TokenWatch::knowledge() const
{
    if (told_) {
        const bool current = own().applied >= told_->applied || own().fingerprint == told_->fingerprint;
        return current ? TokenKnowledge::Current : TokenKnowledge::Behind;
    }
    if (waits_)
        return TokenKnowledge::Awaited;
    if (hasOwnState())
        return TokenKnowledge::Current;
    return access_->open() && !engine_.core().leader() ? TokenKnowledge::Blank : TokenKnowledge::Behind;
}

/// The node has caught up with its cluster once.
bool TokenWatch::hasOwnState() const
{
    const raft::Configuration& members = engine_.core().configuration();
    // A configuration counts as soon as it is in the log, where the state may still be empty.
    if (!admitted_ || engine_.applied().index < admitted_)
        return false;
    const raft::Member* own = members.find(self_);
    return own != nullptr ? own->role != raft::MemberRole::Joining
                          : engine_.core().status(engine_.now()).removed;
}

Instant TokenWatch::waitEnds() const
{
    return waits_ ? started_ + (metPeer_ ? waitWithPeers : waitAlone) : Instant::max();
}

void TokenWatch::met(ServerId peer)
{
    metPeer_ = true;
    if (peer == leader_)
        asksAt_ = engine_.now();
}

void TokenWatch::stepped(const raft::Ready& ready)
{
    if (ready.write) {
        if (ready.write->reset)
            findAdmission(*ready.write->reset);
        findAdmission(ready.write->entries);
    }
    const raft::Raft& core = engine_.core();
    if (core.serving()) {
        told_ = own();
        waits_ = false;
    }
    const ServerId leader = core.leader() != self_ ? core.leader() : ServerId();
    if (std::exchange(leader_, leader) != leader)
        asksAt_ = leader ? engine_.now() : Instant::max();
}

void TokenWatch::timePassed()
{
    const Instant now = engine_.now();
    waits_ = waits_ && now < waitEnds();
    if (now < asksAt_)
        return;
    asksAt_ = now + (waits_ ? askWhileAwaited : askAgainAfter);
    engine_.ports().links.pass(leader_, encode(TokensAsked{}));
}

void TokenWatch::received(ServerId from, const TokensAsked&)
{
    if (engine_.core().serving())
        engine_.ports().links.pass(from, encode(own()));
}

void TokenWatch::received(ServerId from, const TokensTold& told)
{
    if (from != leader_ || (told_ && told.applied < told_->applied))
        return;
    told_ = told;
    waits_ = false;
    if (own().applied >= told.applied)
        asksAt_ = Instant::max();
    engine_.wake();
}

void TokenWatch::applied(const StateReport& report)
{
    const bool wasOpen = std::exchange(access_, report.access)->open();
    // The first token must survive a power cut. Otherwise the node might start without a leader and admit
    // every client.
    if (wasOpen && !access_->open() && !report.entries.empty())
        engine_.ports().state.sync([](const Result<LogIndex>&) {});
}

} // namespace dsmsg::replica
