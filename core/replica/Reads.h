// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads that wait until this node is as fresh as they demand.
#pragma once

#include "core/replica/Engine.h"
#include "core/replica/Levels.h"
#include "core/replica/Part.h"
#include "core/replica/ReadWaits.h"

namespace dsmsg::replica {

class Reads final : public Part
{
public:
    Reads(Engine& engine, std::size_t waitingMax)
        : engine_(engine)
        , waits_(waitingMax)
    {
        waits_.applied(engine.applied().index, engine.applied().lastSeq);
    }

    void handle(const ReadBarrier& wish, AnswerTo<ReadBarrier> answer)
    {
        if (engine_.stopped())
            return answer(Error{Error::Kind::Busy, engine_.whyStopped()});
        engine_.used();
        if (auto question = waits_.add(wish, std::move(answer), engine_.now())) {
            if (engine_.core().role() != raft::Role::Leader && !allKnow(Release::V1_1, engine_))
                question->level = std::min(question->level, raft::ReadLevel::Linearizable);
            engine_.run(*question);
        }
        engine_.wake();
    }
    std::size_t size() const { return waits_.size(); }
    std::uint64_t refused() const { return waits_.refused(); }

    void stepped(const raft::Ready& ready) override
    {
        for (const raft::ReadReady& read : ready.reads)
            waits_.indexKnown(read);
    }
    void applied(const StateReport& report) override
    {
        waits_.applied(report.state.index, report.state.lastSeq);
    }
    bool waits() const override { return !waits_.empty(); }
    void expire(Instant now) override { waits_.expire(now); }
    void stop(const std::string& why) override { waits_.refuseAll(why); }

private:
    Engine& engine_;
    ReadWaits waits_;
};

} // namespace dsmsg::replica
