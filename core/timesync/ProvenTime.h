// SPDX-License-Identifier: GPL-3.0-or-later
//
// Proven time is a lower bound on the real time. Removal by age uses it instead of the wall clocks, because a
// removal cannot be undone: a machine whose clock is 400 days ahead from boot until NTP sets it must not lose
// messages that are to be kept for 30 days.
//
// Time that the boot-time clock has counted has certainly passed. That clock does not count while the machine
// is off. After a boot, and whenever the wall clocks leap ahead, they are trusted
// - at once, if the kernel reports that a time source synchronises its clock, and that clock agrees. This
//   holds once per boot: from then on all time is counted, so a second leap is an error of the source;
// - otherwise when the leap has persisted for a tenth of its length in running time, and for at least a day.
//   So a machine without NTP that was off for ten days removes expired messages a day late, and an operator
//   who set a clock to the wrong year has weeks to notice.
// Until then proven time advances with the boot-time clock, so removal is late by the leap but does not stop.
// Clocks that fall behind are trusted only with a time source: without one, a machine whose clock starts in
// 1970 continues from its last proven time. The exception is the first hour of a new node, whose time rests
// on nothing but those clocks.
#pragma once

#include <optional>
#include <string>

#include "core/base/Clock.h"

namespace dsmsg::timesync {

class ProvenTime
{
public:
    /// Clocks that differ from proven time by no more than this are trusted at once, as an ordinary
    /// correction.
    static constexpr Duration correctionMax = std::chrono::seconds(1);
    /// The least running time until an unconfirmed leap is trusted. It adds up across restarts.
    static constexpr Duration waitMin = std::chrono::hours(24);
    /// doubt() does not report a shorter leap.
    static constexpr Duration worthTelling = std::chrono::minutes(1);

    /// The state that is kept across restarts of a node.
    struct Note
    {
        UnixTime time; ///< the proven time
        Instant at;    ///< the boot-time clock at that time
        Duration doubted{};
        bool counted = false; ///< a time source has confirmed the clocks in this boot
        bool operator==(const Note&) const = default;
    };

    struct Facts
    {
        Instant now;
        UnixTime clocks;                ///< the median of the voters' clocks
        std::optional<UnixTime> kernel; ///< this machine's clock, while a time source synchronises it
    };

    /// Describes a leap of the clocks ahead of proven time that is not trusted yet.
    struct Doubt
    {
        Duration ahead{};
        Duration remaining{};    ///< running time until the clocks are trusted
        bool sourceHelps = true; ///< a time source that confirms the clocks would end the doubt at once
        Duration lasted{};       ///< running time since the doubt began
    };

    /// Call before the first update(). `sameBoot`: the machine has not rebooted since the note was written.
    void resume(const Note& note, bool sameBoot, Instant now);
    /// Call about once a second. Without a note, the first call trusts the clocks.
    void update(const Facts& facts);

    /// The proven time. While it is unknown, the epoch, so that no message counts as old.
    UnixTime at(Instant now) const;
    /// The state to save for the next start; none while the proven time is unknown.
    std::optional<Note> note(Instant now) const;
    std::optional<Doubt> doubt() const;
    /// Whether a time source synchronises this machine's clock, and the other clocks agree with it.
    bool confirmed() const { return confirmed_; }

private:
    void believe(const Facts& facts);

    std::optional<Duration> anchor_; ///< proven time minus boot-time clock
    Instant updatedAt_;
    Instant assumedUntil_ = Instant::min(); ///< until then, clocks that fall behind are trusted
    Duration ahead_{};   ///< the clocks minus proven time
    Duration doubted_{}; ///< running time for which the clocks have been ahead
    bool counted_ = false;
    bool confirmed_ = false;
};

/// Why removal waits, until when, and what to do.
std::string inWords(const ProvenTime::Doubt& doubt);

} // namespace dsmsg::timesync
