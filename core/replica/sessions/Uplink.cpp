// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/sessions/Uplink.h"

#include "core/messaging/topics/FanOut.h"

namespace dsmsg::replica {

namespace {

constexpr std::size_t uplinkBytesMax = std::size_t{512} * 1024; ///< of a batch; a larger step goes alone
constexpr std::size_t batchesInFlightMax = 2;
constexpr std::size_t usualStepBytes = 256;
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

/// Whether the batch goes into the log. Any other batch is only a heartbeat.
bool isWritten(const messaging::SessionSteps& batch)
{
    return batch.number == 0 || !batch.steps.empty();
}

} // namespace

std::size_t Uplink::add(messaging::Step step, std::optional<Draft> message, std::uint64_t party,
                        std::uint64_t copies)
{
    const std::size_t bytes =
        bytesOfStep(step) + (message ? messaging::contentBytes(*message) : 0) +
        std::min(copies, messaging::copiesPerEntry) * (uplinkBytesMax / messaging::copiesPerEntry);
    waitingBytes_ += bytes;
    waiting_.push(party, {std::move(step), std::move(message), bytes});
    return bytes;
}

/// Builds the next batch from the waiting steps. A subscription counts from before its batch, so it must not
/// share a batch with its client's earlier messages.
ExchangeSessions Uplink::gather()
{
    ExchangeSessions request{{run_, nextNumber_}};
    std::vector<std::uint64_t> publishers;
    request.batch.steps.reserve(std::min(waitingBytes_, uplinkBytesMax) / usualStepBytes);
    const auto messages = std::make_shared<std::vector<Draft>>();
    messages->reserve(request.batch.steps.capacity());
    request.messages = messages;
    std::size_t bytes = 0;
    for (; nextNumber_ != 0 && !waiting_.empty(); waiting_.pop()) {
        Waiting& next = waiting_.front();
        const auto& [connection, what] = next.step;
        if ((bytes > 0 && bytes + next.bytes > uplinkBytesMax) ||
            (std::holds_alternative<messaging::Subscription>(what) &&
             std::ranges::count(publishers, connection) > 0))
            break;
        bytes += next.bytes;
        if (std::holds_alternative<messaging::steps::Connect>(what))
            wanted_.insert(connection);
        if (std::holds_alternative<messaging::steps::Disconnect>(what))
            wanted_.erase(connection);
        if (next.message) {
            publishers.push_back(connection);
            messages->push_back(std::move(*next.message));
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

bool Uplink::wantsBatch(Instant now) const
{
    const bool hasMore = !wanted_.empty() || !unstored_.buffer().empty();
    if (flights_.empty())
        return nextNumber_ == 0 || !waiting_.empty() || hasMore ||
               now - sent_ >= std::min<Duration>(heartbeatInterval, timeout_ / 4);
    // Each batch costs every node a sync. If a smaller one could follow, the batches would get ever smaller.
    const Flight& last = flights_.back();
    return release_ >= Release::V1_1 && flights_.size() < batchesInFlightMax && last.isPlain && last.isSent &&
           waiting_.size() >= last.request.batch.steps.size() && !hasMore;
}

const ExchangeSessions* Uplink::next(Instant now)
{
    if (ended_ || now < notBefore_)
        return nullptr;
    Flight* due = !flights_.empty() && !flights_.front().isSent ? &flights_.front() : nullptr;
    if (due == nullptr && wantsBatch(now)) {
        due = &flights_.emplace_back(Flight{gather()});
        const messaging::SessionSteps& batch = due->request.batch;
        due->isPlain = !batch.steps.empty() && due->request.unstored.messages.empty() &&
                       std::ranges::all_of(batch.steps, &messaging::Step::isPlain);
        nextNumber_ += isWritten(batch) ? 1U : 0U;
    }
    if (due == nullptr)
        return nullptr;
    due->request.batch.follows = due != &flights_.front();
    due->isSent = true;
    sent_ = due->sent = now;
    return &due->request;
}

Uplink::Flight* Uplink::flight(std::uint64_t number)
{
    const auto found = std::ranges::find_if(
        flights_, [number](const Flight& one) { return one.request.batch.number == number; });
    return found != flights_.end() ? &*found : nullptr;
}

void Uplink::failed(std::uint64_t number, Instant now)
{
    if (Flight* lost = flight(number)) {
        lost->isSent = false;
        notBefore_ = now + uplinkPause;
    }
}

/// Appends a confirmation for each step. The report has all their refusals: a batch that follows another
/// carries them over, or is not applied.
void Uplink::confirm(const ExchangeSessions& request, const messaging::RunReport& report,
                     std::vector<Confirmation>& confirmations)
{
    using enum messaging::StepRefusal;
    const messaging::SessionSteps& batch = request.batch;
    const std::size_t first = confirmations.size();
    for (const messaging::Step& step : batch.steps)
        confirmations.push_back({step.connection, std::nullopt});
    if (report.refused.empty())
        return;
    for (const auto& [position, why] : report.refused) {
        if (batch.number + (why == NoRoomBefore ? 1U : 0U) == report.number && position < batch.steps.size())
            confirmations[first + position].refusal = why == NoRoomBefore ? NoRoom : why;
    }
    std::size_t published = 0;
    for (std::size_t place = first; const messaging::Step& step : batch.steps) {
        Confirmation& confirmation = confirmations[place++];
        if (confirmation.refusal == NoRoom && published < request.messages->size())
            confirmation.message = {request.messages, &(*request.messages)[published]};
        else if (confirmation.refusal)
            wanted_.erase(step.connection);
        published += std::holds_alternative<messaging::steps::Publish>(step.what) ? 1U : 0U;
    }
}

std::optional<std::vector<Uplink::Confirmation>> Uplink::answered(std::uint64_t number,
                                                                  const ExchangedSessions& answer)
{
    Flight* const own = flight(number);
    if (own == nullptr || ended_)
        return std::nullopt;
    const messaging::RunReport& report = answer.report;
    const messaging::SessionSteps& batch = own->request.batch;
    std::vector<Confirmation> confirmations;
    own->isSent = false;
    ended_ = report.ended || report.number >= nextNumber_ ||
             (isWritten(batch) && !batch.follows && report.number < number);
    if (ended_)
        return confirmations;
    heard_ = std::max(heard_, own->sent);
    timeout_ = answer.timeout;
    release_ = answer.release;
    unstoredKnown_ = answer.unstored ? answer.unstored->fingerprint : unstoredKnown_;
    if (!isWritten(batch))
        flights_.clear();
    for (; !flights_.empty() && flights_.front().request.batch.number <= report.number; flights_.pop_front())
        confirm(flights_.front().request, report, confirmations);
    for (const std::uint64_t connection : report.superseded)
        wanted_.erase(connection);
    for (const messaging::FoundSession& session : report.sessions)
        wanted_.erase(session.connection);
    return confirmations;
}

} // namespace dsmsg::replica
