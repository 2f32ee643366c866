// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decides which request is admitted when the node is overloaded. The work in flight is shared evenly between
// tokens, and that of a token between the addresses of its clients. A connection that exceeds its share
// waits, unread, and slows down no other. A party that is alone gets much more.
#pragma once

#include <QObject>
#include <QPointer>
#include <chrono>
#include <cstddef>
#include <deque>
#include <map>

#include "core/front/shares/FairWindow.h"

namespace dsmsg::front {

/// A connection whose request waits for admission.
class Admittee : public QObject
{
public:
    /// Called when the connection is next in line. It may call FairAdmission::begin() again.
    virtual void enter() = 0;
};

class FairAdmission final : public QObject
{
    Q_OBJECT

public:
    FairAdmission();

    struct Party
    {
        std::uint64_t account = 0; ///< Account::number; 0: the client has no token, or it is not known yet
        std::size_t address = 0;   ///< a hash of the client's address

        auto operator<=>(const Party&) const = default;
    };

    /// The cost of a request: 1 for a single message, more for a long body. It is 0 without a body, so that
    /// reads go on while writes are overloaded.
    static std::size_t costOf(std::size_t bodyBytes) { return bodyBytes == 0 ? 0 : 1 + bodyBytes / 1024; }

    /// False: the request must wait. The connection's enter() is called when it is next in line.
    bool begin(Party from, std::size_t cost, Admittee& connection);
    /// A request that was admitted at `since` is answered.
    void end(Party from, std::size_t cost, std::chrono::steady_clock::time_point since);
    /// An admitted request is abandoned without an answer.
    void drop(Party from, std::size_t cost);

private:
    struct Share
    {
        std::size_t inFlight = 0;               ///< the cost of the requests in flight
        std::deque<QPointer<Admittee>> waiting; ///< some may have left
    };

    std::size_t share(Party party);
    void forget(std::map<Party, Share>::iterator idle);
    void callNext();

    FairWindow window_;
    std::map<Party, Share> shares_;                  ///< parties with requests in flight
    std::map<std::uint64_t, std::size_t> addresses_; ///< the number of active addresses, by account
    std::size_t waiting_ = 0;                        ///< parties with waiting requests
    bool callPosted_ = false;
    bool calls_ = false; ///< set during enter(), so that the connection does not queue again
};

} // namespace dsmsg::front
