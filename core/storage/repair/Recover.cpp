// SPDX-License-Identifier: GPL-3.0-or-later
//
// The log gets one more entry, of a new term, that makes this node the only voter: all entries before it are
// committed by it, as those of a new leader's log always are. The log is changed before the identity: in
// between, the directory belongs to nobody and can only be recovered again. Tokens that are left out are
// revoked by entries before that one.
#include <algorithm>

#include "core/messaging/Command.h"
#include "core/storage/directory/DirectoryIdentity.h"
#include "core/storage/log/LogStore.h"
#include "core/storage/repair/Restore.h"
#include "core/storage/repair/SoleMember.h"
#include "core/storage/snapshots/SnapshotInstall.h"
#include "core/storage/state/StateStore.h"
#include "core/storage/state/TailNote.h"

namespace dsmsg::storage {

namespace {

std::string count(std::uint64_t number, const char* one, const char* many)
{
    return std::to_string(number) + " " + (number == 1 ? one : many);
}

Result<raft::Configuration> newestConfiguration(const raft::Restored& log)
{
    if (log.configurationEntries.empty())
        return log.base.configuration;
    return raft::decodeConfiguration(log.configurationEntries.back()->data);
}

/// The last cluster that wrote messages to this log. A recovery after which the node was never started leaves
/// only its configuration at the end of the log, and is skipped.
ClusterId lastInUse(const raft::Restored& log, const raft::Configuration& newest)
{
    const auto& entries = log.configurationEntries;
    std::size_t left = entries.size();
    for (LogIndex end = log.lastIndex; left > 0 && entries[left - 1]->index == end; end = end.previous())
        --left;
    const auto before = left > 0 ? raft::decodeConfiguration(entries[left - 1]->data)
                                 : Result<raft::Configuration>(log.base.configuration);
    return before && before->formed() ? before->cluster : newest.cluster;
}

Term lastTerm(const raft::Restored& log)
{
    return log.termRuns.empty() ? log.base.term : log.termRuns.back().term;
}

void tellLoss(RecoveredNode& out, const raft::Restored& log, const raft::Configuration& former)
{
    const std::size_t voters = former.voterSlots();
    const raft::Member* own = former.find(out.server);
    const bool voted = own != nullptr && own->role == raft::MemberRole::Voter;
    if (voted && voters == 1) {
        out.mayBeLost.emplace_back("Nothing: this node was the only voter.");
        return;
    }
    out.mayBeLost.push_back(
        "Whatever the other nodes acknowledged after entry " + std::to_string(log.lastIndex.value) +
        " is lost if this node had not received it. How much that is cannot be known from here.");
    out.mayBeLost.emplace_back(
        "A token that was revoked, rotated or changed after that entry is valid as it was before.");
    if (voted)
        out.mayBeLost.push_back(
            "This node was one of " + count(voters, "voter", "voters") + "; " +
            std::to_string(raft::majorityOf(voters)) +
            " of them were enough for an acknowledgement, so this node may lack acknowledged messages.");
    else
        out.mayBeLost.push_back("This node was not a voter of its cluster (" +
                                count(voters, "voter", "voters") +
                                "), so messages were acknowledged without waiting for it.");
    out.next.emplace_back(
        "If the directory of another node of the old cluster survives, compare them first: 'dsmsg "
        "verify' prints the last entry of each. Recover the one with the highest term of its last "
        "entry, and among those the one with the highest index.");
    out.next.emplace_back(
        "The other nodes must not be started with their old directories: they belong to the old "
        "cluster, and are refused. Empty those directories. Nodes from dsmsg init then join by "
        "themselves; start other nodes with --join and the URL of this one.");
}

void tellCertain(RecoveredNode& out, const raft::Restored& log)
{
    const LogIndex applied = out.applied.index;
    out.certain.push_back("Every message that this node had applied is kept: " +
                          count(out.applied.lastSeq.value, "message", "messages") + ", up to entry " +
                          std::to_string(applied.value) + ".");
    if (log.lastIndex > applied) {
        const std::uint64_t rest = log.lastIndex - applied;
        out.certain.push_back(
            count(rest, "entry", "entries") + " after it, up to entry " +
            std::to_string(log.lastIndex.value) + " of term " + std::to_string(lastTerm(log).value) + ", " +
            (rest == 1 ? "is" : "are") +
            " kept as well. Some may hold messages whose senders were never told that they are "
            "stored, or were told that it is unknown; a retry with the same id stays safe.");
    }
}

Result<void> writeConfiguration(LogStore& log, const raft::Restored& restored,
                                const std::vector<messaging::Order>& orders,
                                const raft::Configuration& configuration)
{
    raft::Write write;
    const Term term = std::max(restored.hardState.term, lastTerm(restored)).next();
    write.hardState = raft::HardState{term, {}};
    LogIndex index = restored.lastIndex;
    const auto add = [&](raft::EntryKind kind, std::string data) {
        index = index.next();
        write.entries.push_back(
            std::make_shared<const raft::Entry>(raft::Entry{term, index, kind, std::move(data)}));
    };
    for (const messaging::Order& order : orders)
        add(raft::EntryKind::Command, messaging::encodeBatch({}, {}, {&order, 1}));
    add(raft::EntryKind::Configuration, raft::encodeConfiguration(configuration));
    return log.write({&write, 1});
}

struct AppliedSoFar
{
    messaging::AppliedState state;
    messaging::Access access;
};

Result<AppliedSoFar> appliedState(const DataDirectory& directory, LogStore& logStore,
                                  const raft::Restored& log)
{
    if (auto completed = completeInstall(directory, log.base); !completed)
        return completed.error();
    auto store = StateStore::open(directory);
    if (!store)
        return store.error();
    if ((*store)->applied().index > log.lastIndex)
        return Error{Error::Kind::Corrupt,
                     "The state has applied entry " + std::to_string((*store)->applied().index.value) +
                         ", but the log ends at entry " + std::to_string(log.lastIndex.value)};
    const auto tail = TailNote(directory).entriesAfter((*store)->applied().index, logStore);
    if (auto replayed = replayTail(tail, **store); !replayed)
        return replayed.error();
    const auto tokens = (*store)->tokens();
    if (!tokens)
        return tokens.error();
    return AppliedSoFar{(*store)->applied(), messaging::Access(*tokens)};
}

void applyTokenOrders(const raft::Entry& entry, messaging::Access& access)
{
    if (entry.kind != raft::EntryKind::Command)
        return;
    const auto batch = messaging::readBatch(entry.data);
    if (!batch)
        return;
    for (const messaging::Order& order : batch->orders) {
        if (const auto* change = std::get_if<messaging::SetToken>(&order);
            change && !access.objection(*change))
            access.change(*change);
    }
}

/// The tokens that the node has when it has applied the rest of its log.
Result<std::vector<messaging::Token>> tokensAtEnd(LogStore& log, LogIndex last, AppliedSoFar applied)
{
    constexpr std::size_t bytesAtOnce = 8U << 20;
    for (LogIndex done = applied.state.index; done < last;) {
        const auto entries = log.read(done.next(), last, bytesAtOnce);
        if (!entries)
            return entries.error();
        if (entries->empty())
            return Error{Error::Kind::Corrupt, "The log lacks entry " + std::to_string(done.next().value)};
        for (const raft::EntryPtr& entry : *entries)
            applyTokenOrders(*entry, applied.access);
        done = entries->back()->index;
    }
    std::vector<messaging::Token> tokens;
    for (const auto& [name, token] : applied.access.all())
        tokens.push_back(*token);
    for (const auto& [name, token] : applied.access.hooks())
        tokens.push_back(*token);
    const messaging::Users& users = applied.access.users();
    for (auto user = users.from({}); user; user = users.from(user->name + '\0'))
        tokens.push_back(*user);
    std::ranges::sort(tokens, {}, &messaging::Token::name);
    return tokens;
}

/// The Orders that revoke the tokens left out. The last administrator cannot be revoked, so a new lock
/// (RestoredTokens.h) is issued before that. Other tokens are revoked first, to make room for the lock.
std::vector<messaging::Order> ordersFor(const RestoredTokens& chosen,
                                        const std::vector<messaging::Token>& found)
{
    std::vector<messaging::Order> orders;
    const auto revoke = [&](bool administrators) {
        for (const messaging::Token& token : found) {
            if (token.administers() == administrators &&
                std::ranges::binary_search(chosen.leftOut, token.name))
                orders.emplace_back(messaging::SetToken{token.name, std::nullopt});
        }
    };
    revoke(false);
    if (!chosen.lock.empty() && std::ranges::none_of(found, isLock))
        orders.emplace_back(messaging::SetToken{chosen.lock, *std::ranges::find_if(chosen.kept, isLock)});
    revoke(true);
    return orders;
}

} // namespace

Result<RecoveredNode> recoverAsSoleMember(const QString& dataDirectory, const std::string& url,
                                          const UnwantedTokens& unwanted, Loss loss)
{
    auto directory = DataDirectory::openExisting(dataDirectory);
    if (!directory)
        return directory.error();
    const auto noted = (*directory)->damageNoted();
    if (!noted)
        return noted.error();
    if (*noted)
        return Error{Error::Kind::Corrupt, "The node found its data damaged: " + **noted};
    auto log = LogStore::open(**directory);
    if (!log)
        return log.error();
    const raft::Restored restored = (*log)->takeRestored();
    const auto former = newestConfiguration(restored);
    if (!former)
        return former.error();
    if (!former->formed())
        return Error{Error::Kind::Refused,
                     "This node never belonged to a cluster: there is nothing to recover"};
    if (loss == Loss::Refused &&
        (former->voterSlots() > 1 || former->joint() || !former->isVoter((*directory)->server())))
        return Error{Error::Kind::Invalid,
                     "acknowledged messages may be lost; add --i-accept-loss to accept that"};
    auto applied = appliedState(**directory, **log, restored);
    if (!applied)
        return applied.error();
    const auto found = tokensAtEnd(**log, restored.lastIndex, *applied);
    auto tokens = found ? chooseTokens(*found, unwanted) : found.error();
    if (!tokens)
        return tokens.error();

    RecoveredNode out;
    out.formerCluster = former->cluster;
    out.node = (*directory)->node();
    out.server = (*directory)->server();
    out.lastIndex = restored.lastIndex;
    out.applied = applied->state;
    out.tokens = std::move(*tokens);
    tellCertain(out, restored);
    out.next.emplace_back(
        "Start this node. If it had --peers, start it without --peers: the nodes of the old cluster are "
        "not members of the new one.");
    tellLoss(out, restored, *former);
    out.server = newServerId();
    const raft::Configuration configuration =
        soleMember(out.server, out.node, url,
                   {lastInUse(restored, *former), {out.applied.lastSeq, out.applied.delivery.last}});
    out.cluster = configuration.cluster;
    if (auto written = writeConfiguration(**log, restored, ordersFor(out.tokens, *found), configuration);
        !written)
        return written.error();
    if (auto written = writeIdentity((*directory)->path(), {out.server, out.node, false}); !written)
        return written.error();
    return out;
}

} // namespace dsmsg::storage
