// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decides whose request is carried out when more come than the node can do. The work under way is shared
// evenly between the addresses of the clients. A connection that exceeds its share waits, unread, and slows
// down no other. An address that is alone gets much more.
#pragma once

#include <QObject>
#include <QPointer>
#include <chrono>
#include <cstddef>
#include <deque>
#include <unordered_map>

#include "core/front/WindowEstimate.h"

namespace dsmsg::front {

/// A connection whose request waits for admission.
class Admittee : public QObject
{
public:
    /// It may call FairAdmission::begin() again.
    virtual void enter() = 0;
};

class FairAdmission final : public QObject
{
    Q_OBJECT

public:
    FairAdmission();

    using Address = std::size_t; ///< a hash of it

    /// 1 for a single message, more for a long body; 0 for a request without one: reading goes on whatever
    /// happens to writing.
    static std::size_t costOf(std::size_t bodyBytes) { return bodyBytes == 0 ? 0 : 1 + bodyBytes / 1024; }

    /// False: not now. The connection is told by enter(), in its turn.
    bool begin(Address from, std::size_t cost, Admittee& connection);
    /// What was begun at `since` has its answer.
    void end(Address from, std::size_t cost, std::chrono::steady_clock::time_point since);
    /// Nobody waits for it any more.
    void drop(Address from, std::size_t cost);

private:
    struct Share
    {
        std::size_t underWay = 0;                     ///< costs
        std::deque<QPointer<Admittee>> waiting;       ///< some may have left
    };

    std::size_t share();
    void callNext();

    WindowEstimate window_;
    std::unordered_map<Address, Share> shares_;     ///< that have something under way
    std::size_t waiting_ = 0;                       ///< addresses that have more than they may begin
    std::chrono::steady_clock::time_point alone_{}; ///< since when one address is; may lie ahead
    bool callPosted_ = false;
    bool calls_ = false; ///< whoever begins now was called, and does not wait behind the others again
};

} // namespace dsmsg::front
