// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/work/WorkSurvey.h"

#include "core/messaging/InboxWalk.h"

namespace dsmsg::front {

namespace {

constexpr std::size_t surveyedQueuesMax = 10'000;
constexpr std::size_t surveyedInboxesMax = 100;
constexpr std::chrono::seconds surveyInterval{2};
constexpr std::chrono::seconds surveyPauseMax{20};
constexpr Milliseconds quickLookMax{50};
constexpr int regularPauseFactor = 100;
constexpr int askedPauseFactor = 20;

} // namespace

WorkSurvey::WorkSurvey(PendingRequests& requests, messaging::MessageReader& reader, InboxLags& lags,
                       const Clock& clock)
    : requests_(requests)
    , reader_(reader)
    , lags_(lags)
    , clock_(clock)
{
    QObject::connect(&timer_, &QTimer::timeout, &timer_, [this] {
        const bool isDue = !began_ || clock_.now() - *began_ >=
                                          std::min<Duration>(regularPauseFactor * took_, surveyPauseMax);
        // Without a new entry, no job has come, and no node has been elected.
        if (isDue && (!last_.queues.empty() || applied() != applied_))
            look();
    });
}

void WorkSurvey::start()
{
    timer_.start(surveyInterval);
}

LogIndex WorkSurvey::applied() const
{
    const auto state = reader_.applied();
    return state ? state->index : LogIndex();
}

void WorkSurvey::queues(std::function<void(const QueueSurvey&)> then)
{
    if (began_ && took_ > quickLookMax &&
        clock_.now() - *began_ < std::min<Duration>(askedPauseFactor * took_, surveyPauseMax))
        return then(last_);
    waiting_.push_back(std::move(then));
    look();
}

void WorkSurvey::look()
{
    if (std::exchange(isLooking_, true))
        return;
    began_ = clock_.now();
    applied_ = applied();
    replica::ShowQueues request{.queue = {}, .limit = surveyedQueuesMax};
    request.sort = replica::ShowQueues::Sort::Worst;
    request.onlyBusy = true;
    ask(request, [this, request](replica::QueueReport& report) mutable {
        const auto survey = std::make_shared<QueueSurvey>(QueueSurvey{true});
        if (report.more)
            survey->problem =
                "only the " + std::to_string(surveyedQueuesMax) + " queues with the oldest jobs are judged";
        survey->queues = std::move(report.queues);
        survey->trends = trends_.note(survey->queues, clock_.now());
        if (std::ranges::none_of(
                survey->queues, [](const auto& one) { return one.ready > 0 && one.idle > Duration::zero(); }))
            return finish(std::move(*survey));
        request.idle = idleMax;
        ask(request, [this, survey](replica::QueueReport& idle) {
            for (replica::QueueSummary& queue : idle.queues)
                survey->unattended.insert(std::move(queue.queue));
            finish(std::move(*survey));
        });
    });
}

void WorkSurvey::ask(replica::ShowQueues request, std::function<void(replica::QueueReport&)> then)
{
    requests_.askLeader({std::move(request), replica::Requester::thisNode()}, {},
                        [this, then = std::move(then)](Outcome<replica::LeaderAnswer> outcome) {
                            auto* answer = std::get_if<replica::LeaderAnswer>(&outcome);
                            if (answer == nullptr)
                                return finish({last_.leads, std::get<Failure>(outcome).text});
                            if (auto* report = std::get_if<replica::QueueReport>(answer))
                                return then(*report);
                            trends_ = {};
                            const auto* error = std::get_if<Error>(answer);
                            finish({false, error != nullptr ? error->text : std::string()});
                        });
}

void WorkSurvey::finish(QueueSurvey survey)
{
    last_ = std::move(survey);
    took_ = clock_.now() - began_.value_or(clock_.now());
    isLooking_ = false;
    for (const auto& then : std::exchange(waiting_, {}))
        then(last_);
}

Result<std::vector<SurveyedInbox>> WorkSurvey::inboxes(std::uint64_t least)
{
    const auto summary = lags_.summary(surveyedInboxesMax);
    if (!summary)
        return summary.error();
    std::vector<SurveyedInbox> found;
    for (const InboxLag& inbox : summary->behind) {
        if (inbox.waiting < least)
            break;
        const auto first = messaging::InboxWalk(reader_, inbox.recipient, inbox.cursor).next(1);
        if (!first)
            return first.error();
        if (*first)
            found.push_back({inbox.recipient, inbox.waiting, clock_.wall() - (*first)->message.receiveTs});
    }
    return found;
}

Result<bool> WorkSurvey::hasSent(const std::string& sender, Seq after)
{
    const auto page = reader_.page({after, 1, sender, std::nullopt});
    if (!page)
        return page.error();
    return !page->messages.empty();
}

} // namespace dsmsg::front
