// SPDX-License-Identifier: GPL-3.0-or-later
//
// Why clients were refused or closed at this node. Most devices cannot tell, so the operator asks here. It
// keeps the last incident of each kind for each client id, in memory. A refused client without an id is known
// by its address.
#pragma once

#include <algorithm>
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
    Instant when;
    /// The number of incidents of this kind in quick succession. 0: it is no fault, or the client has
    /// connected since.
    std::uint64_t streak = 1;
    std::uint64_t count = 1; ///< consecutive incidents with this reason
    Duration pause{};        ///< the time since the previous incident
    std::string topic{};     ///< only for the kind `withheld`

    /// The kind for messages that were removed before their subscriber got them. The API calls it "dropped".
    static constexpr std::string_view missed = "missed";
    /// The kind for messages that a client could not take. The API calls it "dropped", too.
    static constexpr std::string_view skipped = "skipped";
    /// The kind for a published message that is too large or invalid. The API calls it "dropped", too.
    static constexpr std::string_view rejected = "rejected";
    /// The kind for a message beyond the reach of its subscriber's user. The API calls it "dropped", too.
    static constexpr std::string_view withheld = "withheld";
    /// Whether one such incident is enough for a concern.
    bool isLoss() const { return kind == missed || kind == rejected || kind == withheld; }
    /// Client libraries wait up to two minutes before they try again.
    static constexpr std::chrono::seconds pauseMax{150};
    static constexpr auto streakLastsMax = 4 * pauseMax;
    /// Whether the client seems to be still retrying, judging by its last pause.
    bool goesOn(Instant now) const
    {
        return now - when <= std::max<Duration>(4 * pause, std::chrono::seconds(15));
    }
};

class Incidents
{
public:
    void add(Incident incident)
    {
        constexpr std::size_t incidentsMax = 20'000;
        const auto [place, isNew] = places_.try_emplace(keyOf(incident));
        if (!isNew) {
            const Incident& before = *place->second;
            incident.pause = incident.when - before.when;
            incident.count += before.reason == incident.reason ? before.count : 0;
            incident.streak +=
                incident.streak > 0 && incident.pause <= Incident::pauseMax ? before.streak : 0;
            all_.erase(place->second);
        }
        place->second = all_.insert(all_.begin(), std::move(incident));
        if (all_.size() <= incidentsMax)
            return;
        places_.erase(keyOf(all_.back()));
        all_.pop_back();
    }
    void admitted(const std::string& client, const std::string& address)
    {
        if (const auto place = places_.find({client.empty() ? '\0' + address : client, "refused"});
            place != places_.end())
            place->second->streak = 0;
    }
    /// All incidents, the newest first.
    const std::list<Incident>& all() const { return all_; }

private:
    using Key = std::pair<std::string, std::string_view>;
    static Key keyOf(const Incident& one)
    {
        return {one.client.empty() && one.kind == "refused" ? '\0' + one.address : one.client, one.kind};
    }

    std::list<Incident> all_;
    std::map<Key, std::list<Incident>::iterator> places_;
};

} // namespace dsmsg::mqtt
