// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/sessions/Uplink.h"

namespace dsmsg::replica {

namespace {

constexpr std::size_t uplinkBytesMax = std::size_t{512} * 1024; ///< of a batch; a larger step goes alone
constexpr std::size_t wantedMax = 1024;
constexpr Milliseconds uplinkPause{50};
constexpr Milliseconds heartbeatInterval{500};

std::size_t bytesOfStep(const messaging::Step& step)
{
    // The size of a step besides its texts. It also bounds the work: a batch has at most 4096 steps.
    constexpr std::size_t least = 128;
    if (const auto* connect = std::get_if<messaging::steps::Connect>(&step.what))
        return 4 * least + connect->client.size() +
               (connect->will ? messaging::contentBytes(connect->will->message) : 0);
    if (const auto* subscription = std::get_if<messaging::Subscription>(&step.what))
        return least + subscription->name.size();
    if (const auto* unsubscribe = std::get_if<messaging::steps::Unsubscribe>(&step.what))
        return least + unsubscribe->name.size();
    const auto* progress = std::get_if<messaging::steps::Progress>(&step.what);
    return least + (progress != nullptr ? 16 * progress->open.size() : 0);
}

} // namespace

std::size_t Uplink::add(messaging::Step step, std::optional<Draft> message, std::uint64_t party)
{
    const std::size_t bytes = bytesOfStep(step) + (message ? messaging::contentBytes(*message) : 0);
    waitingBytes_ += bytes;
    waiting_.push(party, {std::move(step), std::move(message), bytes});
    return bytes;
}

/// A subscription counts from before its batch, so it must not share one with its client's earlier messages.
ExchangeSessions Uplink::gather()
{
    ExchangeSessions request{{run_, nextNumber_}};
    std::set<std::uint64_t> publishers;
    std::size_t bytes = 0;
    for (; nextNumber_ != 0 && !waiting_.empty(); waiting_.pop()) {
        Waiting& next = waiting_.front();
        const auto& [connection, what] = next.step;
        if ((bytes > 0 && bytes + next.bytes > uplinkBytesMax) ||
            (std::holds_alternative<messaging::Subscription>(what) && publishers.contains(connection)))
            break;
        bytes += next.bytes;
        if (std::holds_alternative<messaging::steps::Connect>(what))
            wanted_.insert(connection);
        if (std::holds_alternative<messaging::steps::Disconnect>(what))
            wanted_.erase(connection);
        if (next.message) {
            publishers.insert(connection);
            request.messages.push_back(std::move(*next.message));
        }
        request.batch.steps.push_back(std::move(next.step));
    }
    waitingBytes_ -= bytes;
    request.unstoredKnown = unstoredKnown_;
    if (!unstored_.buffer().empty())
        request.unstored = {run_, unstoredNumber_++, {}, std::string(unstored_.buffer())};
    unstored_.clear();
    request.wanted.assign(wanted_.begin(),
                          std::next(wanted_.begin(), std::ptrdiff_t(std::min(wanted_.size(), wantedMax))));
    return request;
}

const ExchangeSessions* Uplink::next(Instant now)
{
    const bool isDue = current_ || nextNumber_ == 0 || !waiting_.empty() || !wanted_.empty() ||
                       !unstored_.buffer().empty() ||
                       now - sent_ >= std::min<Duration>(heartbeatInterval, timeout_ / 4);
    if (isInFlight_ || ended_ || now < notBefore_ || !isDue)
        return nullptr;
    if (!current_)
        current_ = gather();
    isInFlight_ = true;
    sent_ = now;
    return &*current_;
}

void Uplink::failed(Instant now)
{
    isInFlight_ = false;
    notBefore_ = now + uplinkPause;
}

std::vector<Uplink::Confirmation> Uplink::answered(const ExchangedSessions& answer)
{
    const messaging::SessionSteps batch =
        std::move(std::exchange(current_, std::nullopt).value_or(ExchangeSessions()).batch);
    const messaging::RunReport& report = answer.report;
    const bool isWritten = batch.number == 0 || !batch.steps.empty();
    isInFlight_ = false;
    ended_ = report.ended || (isWritten && report.number != batch.number);
    if (ended_)
        return {};
    heard_ = sent_;
    timeout_ = answer.timeout;
    unstoredKnown_ = answer.unstored ? answer.unstored->fingerprint : unstoredKnown_;
    nextNumber_ += isWritten ? 1 : 0;

    std::vector<Confirmation> confirmations;
    confirmations.reserve(batch.steps.size());
    for (const messaging::Step& step : batch.steps)
        confirmations.push_back({step.connection, std::nullopt});
    for (const messaging::RefusedStep& refused : report.refused) {
        if (refused.position >= confirmations.size())
            continue;
        confirmations[refused.position].refusal = refused.why;
        wanted_.erase(confirmations[refused.position].connection);
    }
    for (const std::uint64_t connection : report.superseded)
        wanted_.erase(connection);
    for (const messaging::FoundSession& session : report.sessions)
        wanted_.erase(session.connection);
    return confirmations;
}

} // namespace dsmsg::replica
