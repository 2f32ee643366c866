// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Levels.h"

namespace dsmsg::replica {

bool allKnow(Release release, const Engine& engine)
{
    return isMetBy({release}, engine.core().configuration());
}

bool isMetBy(const Need& need, const raft::Configuration& members)
{
    return need.release <= oldestMember || levelOf(need.release) <= members.level;
}

const Formats& formatsIn(const Engine& engine)
{
    return formatsAt(std::max(engine.core().configuration().level, levelOf(oldestMember)));
}

Release releaseOfMembers(const Engine& engine)
{
    return formatsIn(engine).release;
}

std::optional<Error> whyNotYet(const Need& need, const Engine& engine)
{
    if (allKnow(need.release, engine))
        return std::nullopt;
    std::string earlier;
    std::string unmet;
    for (const PeerVersion& peer : engine.ports().links.versions()) {
        if (!peer.level)
            unmet += (unmet.empty() ? "" : ", ") + peer.url;
        else if (*peer.level < levelOf(need.release))
            earlier += (earlier.empty() ? "" : ", ") + peer.id;
    }
    const std::string rule = std::string(need.field) + " needs release " +
                             std::string(formatsOf(need.release).name) + " on every node";
    if (!earlier.empty())
        return Error{Error::Kind::Refused, rule + ". Upgrade " + earlier + " first.", Code::NeedsUpgrade};
    if (!unmet.empty())
        return Error{Error::Kind::Busy,
                     rule + ", and this node has not reached " + unmet +
                         " since its start. Start what is down, or remove it from the cluster.",
                     Code::NeedsUpgrade};
    return Error{Error::Kind::Busy, "the cluster has just been formed or upgraded; try again in a moment",
                 Code::Unavailable};
}

void dropUnknownLabels(Draft& draft, const Engine& engine)
{
    if (draft.job && engine.core().configuration().level != 0 && !allKnow(Release::V1_2, engine))
        messaging::dropLabels(draft);
}

Need needOf(const LeaderRequest& request)
{
    Need need = std::visit(
        [](const auto& typed) {
            if constexpr (requires { typed.need(); })
                return typed.need();
            else
                return Need();
        },
        request);
    for (const Draft& draft : draftsIn(request))
        need.add(messaging::needOf(draft));
    return need;
}

} // namespace dsmsg::replica
