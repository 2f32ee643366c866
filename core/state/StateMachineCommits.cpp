// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decides when the store is written. Messages, deliveries and the rows of queues and sessions are buffered in
// memory (Tail.h). The first change of any other kind opens a transaction, which also flushes that buffer.
#include "core/state/StateMachine.h"

namespace dsmsg::messaging {

Result<std::vector<std::optional<Seq>>> StateMachine::findIds(std::span<const IdHash> ids) const
{
    auto found = store_.findIds(ids);
    for (std::size_t i = 0; found && tail_.newest() && i < ids.size(); ++i) {
        if (!(*found)[i])
            (*found)[i] = tail_.find(ids[i]);
    }
    return found;
}

Result<std::optional<Seq>> StateMachine::findId(const IdHash& id) const
{
    const auto found = findIds({&id, 1});
    return found ? Result<std::optional<Seq>>(found->front()) : found.error();
}

Result<void> StateMachine::openStore()
{
    if (isStoreOpen_)
        return {};
    Result<void> done = store_.begin();
    isStoreOpen_ = done.ok();
    for (const TailEntry* entry : Tail::entriesUpTo(tail_.newest().get())) {
        if (done)
            done = entry->writeTo(store_);
    }
    tail_.clear();
    return done;
}

Result<void> StateMachine::transact(const std::function<Result<void>(AppliedState&)>& work)
{
    recentRemovals_.begin();
    AppliedState state = applied();
    Result<void> done = shown_ == nullptr || queues_.isOverdue() ? openStore() : Result<void>();
    if (done)
        done = work(state);
    if (std::exchange(isStoreOpen_, false)) {
        if (done) {
            accounts_.write(state);
            done = queues_.write();
        }
        if (done)
            done = commitStore(state);
        else
            store_.rollback();
    }
    if (done)
        showTail();
    return done;
}

Result<void> StateMachine::commitStore(const AppliedState& state)
{
    if (shown_ != nullptr)
        shown_->show({shown_->view().newest, true});
    if (auto committed = store_.commit(state); !committed)
        return committed;
    queues_.committed();
    recentRemovals_.committed();
    return {};
}

void StateMachine::showTail()
{
    queues_.holdWrites(tail_.newest() != nullptr);
    if (shown_ != nullptr)
        shown_->show({tail_.newest()});
}

Result<void> StateMachine::commit()
{
    const Result<void> done =
        tail_.newest() ? transact([this](AppliedState&) { return openStore(); }) : Result<void>();
    return done ? done : recover(done.error());
}

/// After DiskFull the node keeps running, so this reloads the state and applies the published tail again.
/// Readers must not see rolled-back changes, nor lose what they saw.
Error StateMachine::recover(const Error& error)
{
    loaded_ = false;
    tail_.clear();
    if (error.kind != Error::Kind::DiskFull)
        return error;
    if (auto loaded = load(); !loaded)
        return loaded.error();
    const auto shown = shown_ != nullptr ? shown_->view().newest : nullptr;
    AppliedState state = store_.applied();
    for (const TailEntry* again : Tail::entriesUpTo(shown.get())) {
        if (const auto outcome = applyOne(again->entry, state); !outcome)
            return outcome.error();
    }
    DSMSG_ASSERT(!isStoreOpen_, "an entry that has waited once can wait again");
    showTail();
    return error;
}

} // namespace dsmsg::messaging
