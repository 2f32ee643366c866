// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/DiskOutlook.h"

#include <algorithm>
#include <cmath>

#include "core/node/Commands.h"

namespace dsmsg::node {

namespace {

using std::chrono::hours;
using std::chrono::minutes;

constexpr std::chrono::seconds sampleEvery{5};
constexpr std::size_t samplesMax = 121;
constexpr std::size_t samplesLeast = 7;
constexpr hours horizon{24 * 365 * 10};
/// How long a trend must last before `soonIfSteady` applies, so that a mere burst causes no early warning.
constexpr minutes steadyFor{5};
constexpr hours soonIfSteady{24};
constexpr minutes soonAnyway{10};
constexpr double noticeableBytes = 8 << 20;

std::string roundedSpan(Duration span)
{
    if (span < minutes(2))
        return "a minute";
    return span < hours(2) ? std::to_string(span / minutes(1)) + " minutes"
                           : std::to_string(span / hours(1)) + " hours";
}

std::string roundedSize(std::uint64_t bytes)
{
    return bytes >> 30 >= 10 ? std::to_string(bytes >> 30) + " GiB" : std::to_string(bytes >> 20) + " MiB";
}

std::string adviseAboutExtras(const DiskLook& look)
{
    const std::string& name = look.largestExtra;
    const std::string fact = "The data directory has " + roundedSize(look.extras) +
                             " besides the messages and the log, most of it in " + name + ". ";
    if (name.starts_with("damaged-"))
        return fact +
               "That is damaged data which the node has set aside. Delete it, or move it to another disk.";
    if (name.starts_with("staging.db") || name.starts_with("staged-"))
        return fact + "That is a snapshot which the node is receiving; the old data is removed when it is "
                      "complete. If it does not fit, free space on the file system.";
    return fact + "The node does not use those files. Move them to another disk.";
}

bool isMostlyLog(const DiskOutlook& outlook)
{
    return outlook.log / 8 > outlook.messages + outlook.removedIds;
}

/// A round size that this disk can keep. A message takes up to twice its size, and a snapshot as much again.
std::uint64_t fittingBytes(const DiskOutlook& outlook, double spare)
{
    const std::uint64_t quarter = (outlook.messages + static_cast<std::uint64_t>(spare)) / 4;
    const int bits = quarter >> 32 > 0 ? 30 : 20;
    return std::max<std::uint64_t>(quarter >> bits, 1) << bits;
}

/// How much the state grows until the room is full. Needed messages can exceed the room, and pages have
/// slack.
double growthLeft(const DiskOutlook& outlook, const messaging::Room& room)
{
    return static_cast<double>(room.percent(125)) -
           static_cast<double>(outlook.messages + outlook.removedIds);
}

void adviseAboutHistory(DiskOutlook& outlook, const Keeping& keeping, double spare)
{
    const std::uint64_t fitting = fittingBytes(outlook, spare);
    const std::string setRoom = "dsmsg room " + bytesOption(fitting);
    messaging::RetentionLimits rule = keeping.rule;
    outlook.advice = "Messages take most of the space. ";
    if (rule.bytes > 0 && rule.bytes <= fitting) {
        outlook.advice += "The retention rule will stop their growth before the disk is full.";
    } else if (keeping.room.isSet() && keeping.room.bytes <= fitting) {
        outlook.advice += "To see who needs them: ";
        outlook.command = "dsmsg room";
    } else if (spare > 0) {
        outlook.advice += "To keep what is needed, and the newest history that fits: ";
        outlook.command = setRoom;
    } else { // a room spares unread messages, so it may free nothing
        rule.bytes = fitting;
        outlook.advice +=
            setRoom + " removes those that nobody needs. To keep only the newest that fit, read or not: ";
        outlook.command = commandFor(rule);
    }
}

void advise(DiskOutlook& outlook, const messaging::KeptMessages& kept, const Keeping& keeping, double spare)
{
    if (isMostlyLog(outlook)) {
        outlook.advice =
            "The log takes most of the space. It stops growing at --log-keep-bytes, and shrinks when "
            "the disk is full. Lower that option to keep the space free.";
        return;
    }
    messaging::RetentionLimits rule = keeping.rule;
    if (outlook.removedIds > outlook.messages) {
        // Keep ids no longer than they take to fill a quarter of the free space.
        const Duration fitting = std::chrono::floor<minutes>(outlook.fullIn.value_or(Duration()) / 4);
        const Duration shorter =
            rule.forgetIdsAfter ? std::chrono::floor<minutes>(*rule.forgetIdsAfter / 2) : Duration(hours(24));
        rule.forgetIdsAfter = std::max<Duration>(std::min(fitting, shorter), minutes(1));
        if (keeping.rule.forgetIdsAfter && keeping.rule.forgetIdsAfter <= rule.forgetIdsAfter) {
            outlook.advice =
                "The ids of removed messages grow fastest. The retention rule forgets them soon.";
            return;
        }
        outlook.advice = "The ids of removed messages grow fastest. To forget them, so that late "
                         "duplicates are no longer detected: ";
        outlook.command = commandFor(rule);
    } else if (keeping.openJobs > kept.messages / 2) {
        outlook.advice =
            "Most messages are unsettled jobs, which no rule removes. Start workers, or purge a queue "
            "(dsmsg queue purge) and set a retention rule. To see the queues: ";
        outlook.command = "dsmsg queue list";
    } else if (rule.bytes > 0 && kept.bytes / 2 > rule.bytes) {
        outlook.advice =
            "Messages take most of the space, although the rule allows fewer: unsettled jobs, or a bridge, "
            "hold them. To see the queues: ";
        outlook.command = "dsmsg queue list";
    } else {
        adviseAboutHistory(outlook, keeping, spare);
    }
    outlook.advice += outlook.command;
}

} // namespace

void DiskTrend::note(const DiskLook& look, Instant now)
{
    last_ = look;
    if (!samples_.empty() && now - samples_.back().at < sampleEvery)
        return;
    const auto reusable = static_cast<double>(look.reusableInLog + look.reusableInState);
    samples_.push_back({now, static_cast<double>(look.free + look.spooled) + reusable,
                        static_cast<double>(look.log + look.state) - reusable,
                        static_cast<double>(look.extras)});
    if (samples_.size() > samplesMax)
        samples_.pop_front();
}

/// Several nodes may share the disk. So this node counts as what fills it if it causes an eighth of the
/// growth or, without growth, holds an eighth of the bytes.
std::string DiskTrend::adviseAboutFiles(const DiskOutlook& outlook, std::uint64_t reserveBytes,
                                        bool isFull) const
{
    constexpr std::uint64_t share = 8;
    const Sample& first = samples_.front();
    const Sample& last = samples_.back();
    const double lost = first.space - last.space;
    const bool fills = lost > noticeableBytes || !isFull;
    const bool ownGrows = fills && (last.used - first.used) * share >= lost;
    const std::uint64_t own = outlook.messages + outlook.removedIds + outlook.log;
    const double missing = std::max(static_cast<double>(reserveBytes) - last.space, 0.0);

    const bool extrasGrow = fills && (last.extras - first.extras) * 2 >= lost;
    if (static_cast<double>(outlook.extras) >= std::max(missing, noticeableBytes) &&
        (extrasGrow || outlook.extras * 2 >= own))
        return adviseAboutExtras(last_);
    if (fills && !ownGrows)
        return "Other files on the same file system grow. Remove some, or give the node a disk of its own.";
    const bool ownIsTooLittle = static_cast<double>(own) < missing;
    if ((ownIsTooLittle && outlook.others > own) || (!ownGrows && outlook.others > own * share))
        return "Other files on the same file system take " + roundedSize(outlook.others) +
               ", and this node only " + roundedSize(own) +
               ". Remove some of those files, or give the node a disk of its own.";
    if (ownIsTooLittle)
        return "Even without messages the disk would be below its reserve. Enlarge it, or lower "
               "--disk-reserve-bytes.";
    if (isFull && last.space < static_cast<double>(reserveBytes) / 4)
        return "There is not even enough space to remove messages. Free space on the file system.";
    return {};
}

bool DiskTrend::roomEndsGrowth(const DiskOutlook& outlook, const messaging::Room& room, double spare) const
{
    const bool isWithin = (outlook.messages + outlook.removedIds) / 2 < room.bytes;
    // Other files, such as those of other nodes, are taken to grow along at their present rate.
    const double own = samples_.back().used - samples_.front().used;
    const double all = samples_.front().space - samples_.back().space;
    return isWithin && !isMostlyLog(outlook) && std::max(growthLeft(outlook, room), 0.0) * all < spare * own;
}

[[gnu::cold]] DiskOutlook DiskTrend::outlook(const messaging::AppliedState& state, const Keeping& keeping,
                                             std::uint64_t reserveBytes, bool isFull) const
{
    DiskOutlook outlook;
    const std::uint64_t inState = last_.state - std::min(last_.state, last_.reusableInState);
    outlook.removedIds = std::min(inState, state.tombstones() * messaging::bytesPerRemovedId);
    outlook.messages = inState - outlook.removedIds;
    outlook.log = last_.log - std::min(last_.log, last_.reusableInLog);
    outlook.reusable = last_.reusableInLog + last_.reusableInState + last_.spooled;
    outlook.extras = last_.extras;
    const std::uint64_t own = last_.log + last_.state + last_.extras + last_.spooled;
    outlook.others = last_.fileSystem - std::min(last_.fileSystem, own);
    if (const double left =
            static_cast<double>(last_.free + outlook.reusable) - static_cast<double>(reserveBytes);
        !isFull && left > 0 && growthLeft(outlook, keeping.room) > left)
        outlook.smallerRoom = "dsmsg room " + bytesOption(fittingBytes(outlook, left));
    const bool hasTrend = samples_.size() >= samplesLeast;
    const double spare =
        isFull || !hasTrend ? 0 : std::max(samples_.back().space - static_cast<double>(reserveBytes), 0.0);
    if (hasTrend) {
        const Sample& middle = samples_[samples_.size() / 2];
        const auto rate = [](const Sample& from, const Sample& to) {
            return (from.space - to.space) / toSeconds(to.at - from.at);
        };
        outlook.growth = std::max(
            std::round(std::min(rate(samples_.front(), middle), rate(middle, samples_.back()))), 0.0);
    }
    if (samples_.empty() || (!isFull && spare >= outlook.growth * toSeconds(horizon)))
        return outlook;
    outlook.advice = adviseAboutFiles(outlook, reserveBytes, isFull);
    if (outlook.advice.empty() && spare > 0 && roomEndsGrowth(outlook, keeping.room, spare))
        return outlook;
    const std::chrono::seconds fullIn(isFull ? 0 : std::llround(spare / outlook.growth));
    outlook.fullIn = fullIn;
    const Sample& first = samples_.front();
    const Sample& last = samples_.back();
    if (outlook.advice.empty())
        advise(outlook, state.kept, keeping, spare);
    if (spare == 0)
        outlook.warning = "The disk is full. " + outlook.advice;
    else if (fullIn < (last.at - first.at >= steadyFor ? soonIfSteady : soonAnyway))
        outlook.warning =
            "At the current rate the disk is full in " + roundedSpan(fullIn) + ". " + outlook.advice;
    return outlook;
}

} // namespace dsmsg::node
