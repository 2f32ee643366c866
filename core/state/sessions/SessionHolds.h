// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the session that is furthest behind on a topic. Only a leader asks, so only a leader has this index.
//
// It lists each stored subscription of QoS 1 or 2 under its filter, with a position that the session had
// reached. Positions only rise, so an entry is brought up to date when it is the first in the way, and the
// progress of sessions costs nothing here.
#pragma once

#include <map>
#include <set>

#include "core/messaging/Access.h"
#include "core/messaging/topics/FilterTree.h"
#include "core/state/sessions/SessionRows.h"

namespace dsmsg::messaging {

class SessionHolds
{
public:
    /// `rows` outlives this.
    explicit SessionHolds(const SessionRows& rows)
        : rows_(rows)
    {
    }

    /// Forgets all, until the next read().
    void reset();
    /// Call this for each stored subscription. `stored`: how many the cluster has.
    void subscribed(const SessionHead& head, const Subscription& subscription, std::uint64_t stored);
    /// Reads a bounded number of sessions. False: some are left.
    bool read();

    struct Question
    {
        std::string_view topic;
        bool isFromMqtt = false;
        Seq seq;
    };
    struct Behind
    {
        Seq position = Seq(UINT64_MAX);        ///< no session needs a message up to here
        std::optional<std::string> client{};   ///< it needs those after `position`; none: ask again for those
        Seq subscribedAfter = Seq(UINT64_MAX); ///< later messages have had a subscriber
    };
    /// Among the sessions that may read the topic. Valid once read() has returned true.
    Behind find(const Question& question, const Access& access);

private:
    struct Entry
    {
        Seq position;
        std::string client;
        std::string token;

        auto operator<=>(const Entry&) const = default;
    };
    struct Subscribers
    {
        std::set<Entry> entries{};
        std::set<std::pair<Seq, std::string>> beginnings{}; ///< Subscription::after, and the client
    };
    using ByFilter = std::map<std::string, Subscribers>;

    void add(const SessionHead& head, const Subscription& subscription);
    /// The entry as the rows have it now; none: the session no longer has that subscription.
    std::optional<Entry> current(const std::string& client, const std::string& filter) const;
    /// Where the oldest subscription to the filter began that still exists.
    Seq firstAfter(ByFilter::value_type& filter) const;
    void search(ByFilter::value_type& filter, const Question& question, const Access& access, Behind& found);

    const SessionRows& rows_;
    ByFilter byFilter_;
    FilterTree<ByFilter::value_type*> tree_;
    std::uint64_t added_ = 0;             ///< since reset(); ended subscriptions stay until they are met
    std::optional<std::string> lastRead_; ///< a client id; none: nobody has asked
    bool isComplete_ = false;
};

} // namespace dsmsg::messaging
