// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Levels.h"

namespace dsmsg::replica {

std::optional<Error> cannotYet(const std::string& what, std::uint8_t level, const Engine& engine)
{
    if (engine.core().configuration().level >= level)
        return std::nullopt;
    std::string earlier;
    std::string unknown;
    for (const PeerVersion& peer : engine.ports().links.versions()) {
        if (!peer.level)
            unknown += (unknown.empty() ? "" : ", ") + peer.url;
        else if (*peer.level < level)
            earlier += (earlier.empty() ? "" : ", ") + peer.id;
    }
    if (!earlier.empty())
        return Error{Error::Kind::Refused,
                     "Nodes of an earlier version cannot " + what + ". Upgrade " + earlier + " first."};
    if (!unknown.empty())
        return Error{Error::Kind::Busy, "The leader has not reached " + unknown +
                                            " since it was started, and does not know whether the version "
                                            "there can " +
                                            what + ". Start what is down, or remove it from the cluster."};
    return std::nullopt;
}

std::optional<Error> cannotFilterYet(const Engine& engine)
{
    if (engine.core().configuration().level >= raft::topicsSince)
        return std::nullopt;
    return cannotYet("keep a filter", raft::topicsSince, engine)
        .value_or(
            Error{Error::Kind::Busy, "the cluster has just been formed or upgraded; try again in a moment"});
}

std::optional<Error> cannotKeep(const Draft& draft, const Engine& engine)
{
    // The leader makes a time of a delay. A content type has no name, and fitPayload() sees to it.
    messaging::Property latest =
        draft.delay ? messaging::latestOf({.at = UnixTime()}) : messaging::Property();
    messaging::forEachProperty([&](const messaging::Property& property, auto member) {
        if (!property.name.empty() && messaging::isSet(draft.*member) && property.level > latest.level)
            latest = property;
    });
    if (latest.level <= engine.core().configuration().level)
        return std::nullopt;
    return cannotYet("keep " + std::string(latest.noun), latest.level, engine);
}

} // namespace dsmsg::replica
