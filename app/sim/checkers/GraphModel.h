// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which jobs wait for which, and what they have learnt of each other. A part of JobModel, which reports what
// happens to each job.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "core/base/Clock.h"
#include "core/messaging/jobs/JobLinks.h"

namespace dsmsg::sim {

/// What a job knows of its predecessors.
struct ModelWait
{
    std::uint32_t open = 0;
    bool isHeld = false;
    UnixTime freed{}; ///< when it last ceased to wait

    bool awaits() const { return open > 0 || isHeld; }
};

class GraphModel
{
public:
    using LinkState = messaging::LinkState;

    /// Adds a job with its JobOptions::afterFailure, before link().
    void add(Seq job, const std::string& policy) { successors_[job].policy = policy; }
    /// `state` counts only if no other kept job waits for the predecessor.
    void link(Seq job, Seq predecessor, LinkState state, LogIndex index);
    /// Ignores a job that is no predecessor, or that was done or removed.
    void follow(Seq predecessor, LinkState state, LogIndex index);
    void remove(Seq seq, LogIndex index);
    /// A predecessor that was done runs again.
    void reopen(Seq predecessor, LogIndex index);
    /// Lets a held job go on: despite the failures so far if it `forgives`, or else despite all. False: it is
    /// not held.
    bool runRegardless(Seq job, UnixTime now, bool forgives);

    struct Told
    {
        Seq job;
        bool cancels = false;
    };
    /// Tells one successor of the state of one predecessor. None: all know everything.
    std::optional<Told> tellNext(UnixTime now);

    ModelWait waitOf(Seq job) const;
    /// In the order of JobOptions::after, also after the job's removal. 0 stands for an unknown id.
    std::vector<Seq> predecessorsOf(Seq job) const;
    /// The jobs that name this one, and are not removed.
    std::set<Seq> successorsOf(Seq predecessor) const;
    /// The predecessors that are open or dead.
    std::vector<Seq> unsettled() const;
    /// The state of a predecessor after the entry `index`.
    LinkState stateAt(Seq predecessor, LogIndex index) const;

private:
    struct Successor
    {
        std::string policy;
        std::vector<Seq> after;
        std::map<Seq, LinkState> told;
        std::set<Seq> forgiven;
        UnixTime freed{};
    };
    struct Predecessor
    {
        std::map<LogIndex, LinkState> states; ///< after each entry that changed it; never empty
        std::set<Seq> successors;

        LinkState state() const { return states.rbegin()->second; }
    };

    std::map<Seq, Successor> successors_;
    std::map<Seq, Predecessor> predecessors_;
    std::set<std::pair<Seq, Seq>> untold_; ///< predecessor and successor
};

} // namespace dsmsg::sim
