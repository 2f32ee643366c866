// SPDX-License-Identifier: GPL-3.0-or-later
//
// Why clients were refused or closed at this node. Most devices cannot tell, so the operator asks here. It
// keeps the last incident of each kind for each client id, in memory.
#pragma once

#include <list>
#include <map>
#include <string>

#include "core/base/Clock.h"

namespace dsmsg::mqtt {

struct Incident
{
    std::string client;
    std::string_view kind; ///< a literal
    std::string user;
    std::string address;
    std::string reason;
    UnixTime at;
    std::uint64_t count = 1; ///< in a row with this reason
};

class Incidents
{
public:
    void add(Incident incident)
    {
        constexpr std::size_t incidentsMax = 20'000;
        const auto [place, isNew] = places_.try_emplace({incident.client, incident.kind});
        if (!isNew) {
            incident.count += place->second->reason == incident.reason ? place->second->count : 0;
            all_.erase(place->second);
        }
        place->second = all_.insert(all_.begin(), std::move(incident));
        if (all_.size() <= incidentsMax)
            return;
        places_.erase({all_.back().client, all_.back().kind});
        all_.pop_back();
    }
    /// The newest first.
    const std::list<Incident>& all() const { return all_; }

private:
    std::list<Incident> all_;
    std::map<std::pair<std::string, std::string_view>, std::list<Incident>::iterator> places_;
};

} // namespace dsmsg::mqtt
