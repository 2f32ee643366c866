// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sessions of MQTT clients and the runs of their nodes, as rows beside those of the queues. Memory holds
// nothing of them but the cache of the rows.
#pragma once

#include <compare>
#include <optional>

#include "core/messaging/sessions/Steps.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::messaging {

/// Identifies one connection across the cluster.
struct SessionLink
{
    std::uint64_t run = 0; ///< 0: none
    std::uint64_t connection = 0;
};

struct SessionHead
{
    std::string client;
    SessionOwner owner{};
    SessionLink link{};
    Duration expiry{};
    std::optional<Duration> willDelay{}; ///< none: it has no will
    UnixTime offlineSince{};
    std::uint64_t filters = 0; ///< the number of stored subscriptions
    bool resumed = false;      ///< whether its last connection resumed it

    UnixTime ends() const { return offlineSince + expiry; }
    /// For an offline session: when its will is published, or else when it expires.
    UnixTime due() const { return offlineSince + std::min(expiry, willDelay.value_or(expiry)); }
};

class SessionRows
{
public:
    /// `rows` outlives this.
    explicit SessionRows(queues::QueueRows& rows)
        : rows_(rows)
    {
    }

    /// What all these rows take in the store, about.
    std::uint64_t bytes() const
    {
        constexpr auto large = std::to_array<char>({Heads, Filters, Unreleased, Progresses, ByTime, Wills});
        return rows_.bytesOfLists({large.data(), large.size()});
    }

    /// The stored totals of all sessions; none: no run was ever opened.
    std::optional<SessionCounts> counts() const;
    void put(const SessionCounts& counts);

    // --- runs; a RunReport stands here for what is kept of one ---
    std::optional<RunReport> run(std::uint64_t id) const;
    std::optional<std::uint64_t> runAfter(std::uint64_t id) const;
    void putRun(std::uint64_t id, const RunReport& run);
    /// Also erases the run's list of superseded connections.
    void eraseRun(std::uint64_t id);
    /// The number of the batch in which the run has announced its stop; 0: it has not.
    std::uint64_t stopOf(std::uint64_t run) const;
    void putStop(std::uint64_t run, std::uint64_t batch);
    void setSuperseded(SessionLink link, bool superseded);
    std::vector<std::uint64_t> superseded(std::uint64_t run, std::size_t most) const;

    // --- sessions ---
    std::optional<SessionHead> head(std::string_view client) const;
    /// The session after `client`, in the order of the length of client ids, and then of their bytes.
    std::optional<SessionHead> headAfter(std::string_view client) const;
    /// These three return none if there is no such session.
    std::optional<SessionHead> connectedBy(SessionLink link) const;
    std::optional<SessionHead> anyConnectedTo(std::uint64_t run) const;
    std::optional<SessionHead> firstDue() const;
    std::optional<SessionHead> dueAfter(const SessionHead& head) const;
    /// Stores the head, and indexes it by connection or by due time. Call unlist() before either changes.
    void put(const SessionHead& head);
    void unlist(const SessionHead& head);
    /// Erases the session with its progress and packet ids. Remove its will and subscriptions, and unlist()
    /// it, first.
    void erase(const SessionHead& head);

    void putWill(std::string_view client, const Will& will);
    std::optional<Will> takeWill(const SessionHead& head);
    /// Indexes the session by its owner and will, which identify a client without a fixed client id. If that
    /// client has an earlier session in another run, this one is recorded as its successor.
    void listWill(const SessionHead& head, const Will& will);
    /// The number of the next batch of the session's run, when its successor connected; 0: it has none.
    std::uint64_t succeededAt(std::string_view client) const;
    std::optional<Subscription> subscription(std::string_view client, std::string_view name) const;
    std::vector<Subscription> subscriptions(std::string_view client) const;
    void put(std::string_view client, const Subscription& subscription);
    void eraseSubscription(std::string_view client, std::string_view name);
    steps::Progress progress(std::string_view client) const;
    void put(std::string_view client, const steps::Progress& progress);
    std::vector<std::uint32_t> unreleased(std::string_view client) const;
    void setUnreleased(std::string_view client, std::uint32_t packetId, bool unreleased);
    std::uint64_t members(std::string_view name) const
    {
        return numberIn(rows_.find(keyOf(Members, name)).value_or(""));
    }
    /// Adds to the members of a shared subscription, and returns their number.
    std::uint64_t addMembers(std::string_view name, std::int64_t members);

private:
    /// The letter of each list in the keys of rows. Retained.cpp has taken "r", and the schedules "s".
    enum List : char // NOLINT(performance-enum-size)
    {
        Successions = 'b',
        Heads = 'c',
        Superseded = 'e',
        Filters = 'f',
        Members = 'g',
        Unreleased = 'i',
        ByLink = 'l',
        Runs = 'n',
        Stops = 'o',
        Progresses = 'p',
        ByTime = 't',
        ByWill = 'v',
        Wills = 'w',
        Counts = 'z'
    };

    std::string keyOf(List list, std::string_view name) const;
    std::string keyOf(List list, SessionLink link) const;
    std::string keyOf(const SessionOwner& owner, const Will& will) const;
    void putNumber(const std::string& key, std::uint64_t number);
    std::string listedKey(const SessionHead& head) const;
    std::optional<SessionHead> listedAt(const std::optional<PagedMap::Item>& row) const;
    /// The numbers at the ends of the keys that begin with `prefix`.
    std::vector<std::uint64_t> numbersAfter(const std::string& prefix, std::size_t most) const;
    template <class Read>
    auto decoded(std::optional<std::string_view> value, const Read& read) const
        -> std::optional<decltype(read(std::declval<CborReader&>()))>;
    CborWriter& fresh();

    queues::QueueRows& rows_;
    CborWriter writer_;
};

} // namespace dsmsg::messaging
