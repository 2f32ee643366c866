// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sends the messages of a source, with a window of requests in flight, and counts the outcomes. It reads the
// source only while the window has room, so a source of any length needs little memory.
#pragma once

#include "app/load/Transport.h"

namespace dsmsg::load {

struct Window
{
    int requests = 1; ///< in flight, at most; 1 keeps the order of the messages
    int batch = 1;    ///< messages in a request, at most
};

/// Counts of messages. Each sent message is in flight, stored, not stored or unknown.
struct Counts
{
    quint64 sent = 0;
    quint64 inFlight = 0;
    quint64 stored = 0;
    quint64 belowQuorum = 0;    ///< of the stored: on a majority, but on fewer nodes than asked for
    quint64 beforeMajority = 0; ///< of the stored: acknowledged by one node alone
    quint64 duplicates = 0;     ///< of the stored: the cluster knew the id
    quint64 differing = 0;      ///< of the duplicates: the first copy has other content
    quint64 notStored = 0;
    quint64 refused = 0; ///< of those not stored: the cluster will never take them
    quint64 unknown = 0; ///< may be stored
    QString lastReason;  ///< of the last that was not stored, or is unknown
};

class Sender
{
public:
    struct Message
    {
        client::Draft draft;
        std::function<void(const client::SendResult&)> settled; ///< called once, after it is counted
    };
    /// The next message; none when there is none at present.
    using Source = std::function<std::optional<Message>()>;

    /// `idle` is called whenever fill() leaves nothing in flight. No answer may arrive after the sender is
    /// destroyed; that holds for a transport that owns its clients.
    Sender(Window window, Transport transport, Source source, std::function<void()> idle);
    Q_DISABLE_COPY_MOVE(Sender)

    /// Sends until the window is full or the source has nothing. Every answer calls it again.
    void fill();
    const Counts& counts() const { return counts_; }

private:
    bool sendRequest();
    void count(const client::SendResult& result);

    Window window_;
    Transport transport_;
    Source source_;
    std::function<void()> idle_;
    int requests_ = 0; ///< in flight
    Counts counts_;
};

} // namespace dsmsg::load
