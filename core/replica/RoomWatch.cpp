// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/RoomWatch.h"

namespace dsmsg::replica {

void RoomWatch::seen(const RoomLook& look)
{
    screening_.follow(look);
    report_ = look.report;
}

void RoomWatch::applied(const StateReport& report)
{
    if (report_ && report_->room != report.room.bytes)
        seen({});
}

void RoomWatch::handle(const ShowRoom& show, AnswerTo<ShowRoom> answer)
{
    // A leader on a full disk proposes nothing, but is asked all the more.
    const auto why = leadership_.cannotOrder();
    const auto* error = why ? std::get_if<Error>(&*why) : nullptr;
    if (why && (error == nullptr || error->kind != Error::Kind::DiskFull))
        return answer(Leadership::refused<messaging::RoomReport>(*why));
    constexpr std::size_t waitingMax = 1000;
    if (waiting_.size() >= waitingMax)
        return answer(
            Error{Error::Kind::Busy, "too many clients are querying the room; try again in a moment"});
    waiting_.push_back({show.previewed, std::move(answer)});
    restsUntil_ = std::max(restsUntil_, engine_.now());
    engine_.wake();
}

void RoomWatch::timePassed()
{
    const messaging::Room previewed{waiting_.front().previewed};
    for (Waiting& one : waiting_)
        one.isAsked = one.previewed == previewed.bytes;
    restsUntil_ = Instant::max();
    engine_.ports().state.ask([this, previewed, began = engine_.now(),
                               now = leadership_.certainNow()](State& state) -> Result<StatePort::Then> {
        auto report = state.showRoom(previewed, now);
        if (!report)
            return report.error();
        return StatePort::Then([this, began, report = std::move(*report)] {
            restsUntil_ =
                engine_.now() + std::min<Duration>(4 * (engine_.now() - began), std::chrono::seconds(1));
            answerAsked(report);
            engine_.wake();
        });
    });
}

void RoomWatch::answerAsked(const messaging::RoomReport& report)
{
    for (Waiting& one : std::exchange(waiting_, {})) {
        if (one.isAsked)
            one.answer(report);
        else
            waiting_.push_back(std::move(one));
    }
}

void RoomWatch::stop(const std::string& why)
{
    seen({});
    for (const Waiting& one : std::exchange(waiting_, {}))
        one.answer(Error{Error::Kind::Busy, why});
}

} // namespace dsmsg::replica
