// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/LargeSettlement.h"

#include <algorithm>
#include <deque>
#include <set>
#include <unordered_map>

#include "core/base/NewUuid.h"
#include "core/messaging/Repeats.h"

namespace dsmsg::front {

namespace {

constexpr std::size_t partMessagesMax = 1024;
constexpr std::size_t partBytesMax = std::size_t{256} << 10;

using Parts = std::deque<queues::SettleJobs>;

/// Cuts an output into parts, and checks what the leader cannot see in one part.
class Cutter
{
public:
    /// Every message has an id.
    explicit Cutter(queues::SettleJobs& request)
        : request_(request)
        , drafts_(request.send)
    {
    }

    Outcome<Parts> cut()
    {
        std::string ids = std::to_string(request_.results.front().lease.number);
        places_.reserve(drafts_.size());
        for (std::size_t i = 0; i < drafts_.size(); ++i) {
            const replica::Draft& draft = drafts_[i];
            ids.append(draft.msgId).push_back('\0');
            const auto [first, isNew] = places_.try_emplace(draft.msgId, i);
            const auto difference = isNew ? messaging::Difference::None
                                          : differenceOf(fingerprintOf(drafts_[first->second]), fingerprintOf(draft));
            if (difference == messaging::Difference::Recipient ||
                (difference == messaging::Difference::Content && !draft.keepFirst))
                return Failure{Code::Conflict, idBelongsToAnother(draft.msgId, difference) + nothingHappened};
        }
        const std::uint64_t key = messaging::hashOf(ids);
        Parts parts;
        std::vector<std::size_t> ends;
        for (std::size_t first = 0; first < drafts_.size(); first = ends.back()) {
            ends.push_back(endOfPart(first));
            queues::OutputPart part{key, parts.size(), ends.back() == drafts_.size()};
            if (auto failure = describe(first, ends.back(), part))
                return std::move(*failure);
            parts.push_back({request_.queue, request_.results, {}, {}, {}, std::move(part)});
        }
        for (auto next = drafts_.begin(); queues::SettleJobs& part : parts) {
            const auto end = drafts_.begin() + static_cast<std::ptrdiff_t>(ends[part.part->number]);
            part.send.assign(std::move_iterator(std::exchange(next, end)), std::move_iterator(end));
        }
        return parts;
    }

private:
    static constexpr const char* nothingHappened = ". Nothing was settled and nothing was sent";

    std::size_t endOfPart(std::size_t first) const
    {
        std::size_t end = first + 1;
        for (std::size_t bytes = contentBytes(drafts_[first]); end < std::min(drafts_.size(), first + partMessagesMax); ++end) {
            if (bytes += contentBytes(drafts_[end]); bytes > partBytesMax)
                break;
        }
        return end;
    }

    std::optional<Failure> describe(std::size_t first, std::size_t end, queues::OutputPart& part) const
    {
        std::set<std::string_view> recipients;
        std::set<std::string_view> outside;
        for (std::size_t i = first; i < end; ++i) {
            for (std::size_t k = 0; drafts_[i].job && k < drafts_[i].job->after.size(); ++k) {
                const std::string& id = drafts_[i].job->after[k];
                const auto place = places_.find(id);
                if (place == places_.end()) {
                    outside.insert(id);
                    continue;
                }
                const replica::Draft& predecessor = drafts_[place->second];
                if (place->second >= i)
                    return Failure{Code::Invalid, "the job \"" + drafts_[i].msgId + "\" waits for \"" + id +
                                                      "\", which comes after it. Among so many messages, list "
                                                      "predecessors first" + nothingHappened};
                if (predecessor.hasPredecessors() && predecessor.job->yields())
                    return Failure{Code::Invalid, "the job \"" + id + "\" is unique and has predecessors, so no job can "
                                                  "wait for it. Leave out unique, or add replace" + nothingHappened};
                if (place->second < first)
                    recipients.insert(predecessor.recipient);
            }
        }
        part.earlierRecipients.assign(recipients.begin(), recipients.end());
        part.outsideIds.assign(outside.begin(), outside.end());
        return std::nullopt;
    }

    queues::SettleJobs& request_;
    std::vector<replica::Draft>& drafts_;
    /// The first message with each id. The views end when cut() moves the messages.
    std::unordered_map<std::string_view, std::size_t> places_;
};

void sendNext(const Client& client, const std::shared_ptr<Parts>& parts, Then<queues::SettledJobs> then)
{
    queues::SettleJobs part = std::move(parts->front());
    parts->pop_front();
    client.settle(std::move(part), [client, parts, then = std::move(then)](Outcome<queues::SettledJobs> outcome) {
        auto* settled = std::get_if<queues::SettledJobs>(&outcome);
        if (settled != nullptr)
            settled->sent.clear();
        if (settled == nullptr || parts->empty() || settled->results.empty() || !settled->results.front().lost.empty())
            return then(std::move(outcome));
        sendNext(client, parts, then);
    });
}

} // namespace

void settleInParts(const Client& client, queues::SettleJobs request, Then<queues::SettledJobs> then)
{
    if (request.results.size() != 1 || request.results.front().action != queues::SettleAction::Done)
        return then(Failure{Code::TooLarge, "a request with over " + std::to_string(messaging::entryMessagesMax) +
                                                R"( messages in send must have one result, with "do": "done")"});
    request.results.front().sends = 0;
    for (replica::Draft& draft : request.send) {
        if (draft.msgId.empty())
            draft.msgId = newUuid();
    }
    Outcome<Parts> parts = Cutter(request).cut();
    if (auto* failure = std::get_if<Failure>(&parts))
        return then(std::move(*failure));
    sendNext(client, std::make_shared<Parts>(std::get<Parts>(std::move(parts))), std::move(then));
}

} // namespace dsmsg::front
