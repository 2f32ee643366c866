// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Scheduler.h"

#include "core/base/Utf8Prefix.h"
#include "core/messaging/Allowance.h"
#include "core/queues/dispatch/ScheduleTicks.h"

namespace dsmsg::queues {

namespace {

/// A tick that is later than this counts as missed. An election or a restart takes less.
constexpr Duration tickGrace = std::chrono::seconds(60);
constexpr Milliseconds restWhileHeld{250};

messaging::Draft draftOf(const SetSchedule& operation, const Schedule& schedule, UnixTime tick)
{
    constexpr std::size_t nameBytes = 128;
    const std::string created = std::to_string(schedule.created.time_since_epoch().count());
    const std::uint64_t origin = messaging::hashOf(created + '/' + operation.queue + '/' + operation.name);
    messaging::Draft draft;
    static_cast<messaging::Properties&>(draft) = schedule.message;
    draft.at = tick;
    draft.msgId = std::string(utf8Prefix(operation.name, nameBytes)) + '/' +
                  std::to_string(tick.time_since_epoch() / std::chrono::seconds(1)) + '/' +
                  toHex(ServerId(origin));
    draft.sender = schedule.message.sender;
    draft.recipient = schedule.message.recipient;
    draft.payload = schedule.message.payload;
    if (schedule.skipsOverlap) {
        JobOptions& options = draft.job ? *draft.job : draft.job.emplace();
        if (options.unique.empty())
            options.unique =
                "schedule:" + toHex(ServerId(messaging::hashOf(operation.queue + '/' + operation.name)));
    }
    return draft;
}

} // namespace

Result<Schedule> scheduleOf(const NewSchedule& given)
{
    if (given.message.namesJobs())
        return Error{
            Error::Kind::Invalid,
            "the job of a schedule cannot wait for others or join a flow; let its worker send the graph"};
    Schedule schedule = given.settings;
    schedule.message = messageOf(messaging::Draft(given.message), {}, {});
    schedule.message.msgId = "schedule"; // each tick gets its own
    if (messaging::contentBytes(schedule.message) > messaging::scheduleBytesMax)
        return Error{Error::Kind::Invalid, "the job of a schedule may have at most " +
                                               std::to_string(messaging::scheduleBytesMax) +
                                               " bytes; make it smaller"};
    return schedule;
}

std::optional<Error> Scheduler::noRoomFor(const SetSchedule& operation) const
{
    const auto& others = batch_.state().schedules().of(operation.queue);
    std::size_t bytes = operation.schedule ? messaging::contentBytes(operation.schedule->message) : 0;
    for (const auto& [name, known] : others)
        bytes += name != operation.name ? known.bytes : 0;
    const bool isNew = !others.contains(operation.name);
    const std::string token = batch_.ownerName();
    const auto& arriving = batch_.claimedSchedules();
    const auto own = static_cast<std::size_t>(std::ranges::count(arriving, token, &messaging::Claim::token));
    if (auto why =
            isNew ? batch_.state().owners().refusal(*batch_.machine().access(), token, Possession::Schedule,
                                                    batch_.state().schedules().count() + arriving.size(), own)
                  : std::nullopt)
        return why;
    if (bytes <= messaging::scheduleBytesPerQueueMax &&
        (!isNew || (others.size() < messaging::schedulesPerQueueMax &&
                    batch_.state().schedules().count() < messaging::schedulesMax)))
        return batch_.whyNotCreate(operation.queue);
    return Error{Error::Kind::LimitReached, "A cluster can have " + std::to_string(messaging::schedulesMax) +
                                                " schedules, and a queue " +
                                                std::to_string(messaging::schedulesPerQueueMax) + " with " +
                                                std::to_string(messaging::scheduleBytesPerQueueMax) +
                                                " bytes of jobs. Remove one first."};
}

Result<Reply> Scheduler::serve(const ChangeSchedule& request)
{
    auto wanted = request.schedule ? scheduleOf(*request.schedule) : Schedule();
    if (!wanted)
        return Reply{When::Now, wanted.error()};
    Decision& decision = batch_.decision(request.queue);
    if (!decision.isUndisturbed() || !batch_.hasRoom())
        return Reply{When::NextBatch};
    const auto before = batch_.state().schedules().find(request.queue, request.name);
    SetSchedule operation{request.queue, request.name, std::nullopt};
    if (!request.schedule && !before)
        return Reply{When::Now, Schedules{}};
    if (request.schedule) {
        if (!batch_.ledger().takes(request.queue, request.schedule->message.recipient))
            return Reply{
                When::Now,
                Error{
                    Error::Kind::Refused,
                    decision.rule().filter
                        ? "the job of the schedule needs a recipient that the filter of the queue matches"
                        : "the queue has no filter, so it gets only messages to its name; leave recipient out"}};
        Schedule schedule = std::move(*wanted);
        schedule.created = batch_.time().stamp;
        const auto ticks = ScheduleTicks::of(schedule);
        if (!ticks)
            return Reply{When::Now, ticks.error()};
        if (before && before->last && !isFromWrongClock(*before->last, batch_.time().stamp))
            schedule.last = before->last;
        // A program that sets its schedules at each start must neither lose a tick nor get it twice.
        const bool goesOn = before && before->cron == schedule.cron &&
                            before->timezone == schedule.timezone && before->every == schedule.every;
        schedule.next =
            goesOn ? before->next
                   : ticks->after(std::max(batch_.time().stamp, schedule.last.value_or(batch_.time().stamp)));
        batch_.used().noteBytes += messaging::contentBytes(schedule.message);
        operation.schedule = std::move(schedule);
        if (auto why = noRoomFor(operation))
            return Reply{When::Now, std::move(*why)};
        if (!batch_.ownerName().empty())
            batch_.claim(Thing::schedule(request.queue, request.name));
    }
    stuck_.erase({request.queue, request.name});
    decision.isExclusive = true;
    decision.operations.emplace_back(operation);
    if (!operation.schedule)
        operation.schedule = before;
    return Reply{When::Applied, Schedules{{std::move(operation)}}};
}

/// A tick that must wait stays the first that is due. So while there is one, the due ticks are looked at only
/// a few times a second.
void Scheduler::sendTicks(DecidedBatch& decided)
{
    const UnixTime now = batch_.time().stamp;
    if (batch_.time().now < restsUntil_) {
        decided.nextTick = now + std::chrono::duration_cast<Duration>(restsUntil_ - batch_.time().now);
        return;
    }
    gate_.begin();
    for (const auto& [tick, queue, name] : batch_.state().schedules().ticks()) {
        if (stuck_.contains({queue, name}))
            continue;
        const bool goesOn = tick <= now && batch_.time().maySend && batch_.hasRoom();
        if (goesOn && !sendTicks(decided, queue, name))
            continue;
        if (!decided.nextTick)
            decided.nextTick = tick;
        if (!goesOn)
            break;
    }
    if (std::string warning = gate_.takeWarning(); !warning.empty())
        decided.warnings.push_back(std::move(warning));
    if (gate_.hasHeldBack() && batch_.hasRoom()) {
        restsUntil_ = batch_.time().now + restWhileHeld;
        decided.nextTick = now + restWhileHeld;
    }
}

bool Scheduler::sendTicks(DecidedBatch& decided, const std::string& queue, const std::string& name)
{
    if (!gate_.opensFor(queue, name))
        return false;
    SetSchedule operation{queue, name, batch_.state().schedules().find(queue, name)};
    Decision& decision = batch_.decision(queue);
    if (!operation.schedule || !decision.maySetSchedule(name))
        return true;
    Schedule& schedule = *operation.schedule;
    const auto ticks = ScheduleTicks::of(schedule);
    if (!ticks) {
        stuck_.emplace(queue, name);
        decided.warnings.push_back(
            "The schedule \"" + name + "\" of the queue \"" + queue +
            "\" waits for another leader, or for a restart with tzdata installed: " + ticks.error().text);
        return true;
    }
    constexpr std::size_t bytesAroundMessage = 1024;
    const std::size_t bytes = messaging::contentBytes(schedule.message) + bytesAroundMessage;
    const std::optional<UnixTime> first = schedule.next;
    while (schedule.next && *schedule.next <= batch_.time().stamp && batch_.hasRoom()) {
        const UnixTime tick = *schedule.next;
        const bool missed = tick + tickGrace < batch_.time().stamp;
        const bool sends = !missed || !schedule.skipsMissed;
        if (sends && !gate_.admit(schedule.message))
            break;
        schedule.next = ticks->after(missed ? batch_.time().stamp - tickGrace - Duration(1) : tick);
        if (!sends)
            continue;
        schedule.last = tick;
        decided.messages.push_back(draftOf(operation, schedule, tick));
        batch_.used().noteBytes += bytes;
    }
    if (schedule.next == first)
        return false;
    batch_.used().noteBytes += bytes;
    decision.isExclusive = true;
    decision.operations.emplace_back(std::move(operation));
    return true;
}

} // namespace dsmsg::queues
