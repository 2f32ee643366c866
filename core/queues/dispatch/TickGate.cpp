// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/TickGate.h"

#include "core/messaging/ReservedNames.h"

namespace dsmsg::queues {

bool TickGate::holdBack(const std::string& why)
{
    hasHeldBack_ = true;
    if (batch_.time().now >= quietUntil_) {
        quietUntil_ = batch_.time().now + std::chrono::minutes(1);
        const auto [queue, name] = schedule_.scheduleNames();
        warning_ = "The schedule \"" + name + "\" of the queue \"" + queue + "\" waits: " + why + '.';
    }
    return false;
}

bool TickGate::isWithinRate()
{
    if (owner_.rate == 0)
        return true;
    if (credits_.size() > 2 * messaging::schedulesMax) // most of these owners are gone
        credits_.clear();
    messaging::RateCredit& credit = credits_[owner_.number];
    credit.refill(owner_.rate, batch_.time().now);
    return credit.balance >= 1 ||
           holdBack(messaging::overLimit(owner_.name, "rate", owner_.rate, "remove some of its schedules"));
}

bool TickGate::opensFor(const std::string& queue, const std::string& name)
{
    schedule_ = Thing::schedule(queue, name);
    owner_ = batch_.state().owners().ownerOf(schedule_);
    token_ = owner_.number != 0 && !owner_.left ? batch_.machine().access()->named(owner_.name) : nullptr;
    if (token_)
        owner_.rate = token_->limits.rate;
    return isWithinRate();
}

bool TickGate::admit(const messaging::Message& message)
{
    if (!isWithinRate())
        return false;
    std::string why = messaging::whyReserved(*batch_.machine().access(), token_.get(), message.recipient);
    if (why.empty() && token_ && !token_->may(messaging::Act::Send, message.recipient))
        why = token_->lacks(messaging::Act::Send, message.recipient) +
              "; give it that right, or remove the schedule";
    if (why.empty() && batch_.time().admitTick)
        why = batch_.time().admitTick(message.recipient, messaging::contentBytes(message));
    if (!why.empty())
        return holdBack(why);
    if (owner_.rate != 0)
        credits_[owner_.number].balance -= 1;
    return true;
}

} // namespace dsmsg::queues
