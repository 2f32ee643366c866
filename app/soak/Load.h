// SPDX-License-Identifier: GPL-3.0-or-later
//
// A steady stream of sends at a given rate from many senders at once, each retried under its id as any client
// would, and an exact record of what the cluster said about each. While the cluster cannot serve, the stream
// waits at the bound of sends under way and then makes up for the lost time, which loads a new leader at its
// weakest moment.
#pragma once

#include <vector>

#include "app/load/Generator.h"

namespace dsmsg::soak {

class Load
{
public:
    struct Settings
    {
        client::Client::Options client;
        quint64 perSecond = 200;
        quint64 senders = 48; ///< most sends under way
        Milliseconds duration{10000};
    };
    struct Sent
    {
        QString msgId;
        quint64 seq = 0; ///< 0: never acknowledged
        client::SendOutcome outcome = client::SendOutcome::Rejected;
        bool beforeMajority = false; ///< one node alone vouched for it (replication mode async)
    };

    explicit Load(const Settings& settings);

    /// `done` is called once every send has its result.
    void start(std::function<void()> done);

    const std::vector<Sent>& sent() const { return sent_; }
    quint64 acknowledged() const { return counts().stored; }
    quint64 acknowledgedBeforeMajority() const { return counts().beforeMajority; } ///< part of the above
    quint64 undecided() const { return counts().unknown; }
    quint64 rejected() const { return counts().notStored; }
    quint64 underWay() const { return counts().inFlight; }
    QString lastReason() const { return counts().lastReason; }
    /// The longest time between two acknowledgements while something was asked for.
    Milliseconds longestSilence() const { return longestSilence_; }
    /// Of now: since the last acknowledgement, while something is asked for.
    Milliseconds silence() const;

private:
    const load::Counts& counts() const { return generator_.counts(); }
    client::Draft draft(quint64 index);
    void finished(quint64 index, const client::SendResult& result);

    QElapsedTimer clock_;
    QString run_; ///< common part of the message ids
    std::vector<Sent> sent_;
    Milliseconds lastAcknowledged_{0};
    Milliseconds longestSilence_{0};
    load::Generator generator_;
};

} // namespace dsmsg::soak
