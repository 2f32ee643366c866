// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/OutputParts.h"

#include <algorithm>
#include <set>
#include <unordered_map>

#include "core/messaging/Repeats.h"

namespace dsmsg::queues {

namespace {

constexpr std::size_t partBytesMax = std::size_t{256} << 10;

class Cutter
{
public:
    Cutter(SettleJobs& request, std::size_t messagesMax)
        : request_(request)
        , drafts_(request.send)
        , messagesMax_(messagesMax)
    {
    }

    Result<OutputParts> cut()
    {
        std::string ids = std::to_string(request_.results.front().lease.number);
        places_.reserve(drafts_.size());
        for (std::size_t i = 0; i < drafts_.size(); ++i) {
            const messaging::Draft& draft = drafts_[i];
            ids.append(draft.msgId).push_back('\0');
            const auto [first, isNew] = places_.try_emplace(draft.msgId, i);
            const auto difference =
                isNew ? messaging::Difference::None
                      : differenceOf(fingerprintOf(drafts_[first->second]), fingerprintOf(draft));
            if (difference == messaging::Difference::Recipient ||
                (difference == messaging::Difference::Content && !draft.keepFirst))
                return Error{Error::Kind::Refused,
                             idBelongsToAnother(draft.msgId, difference) + nothingHappened};
        }
        const std::uint64_t key = messaging::hashOf(ids);
        OutputParts parts;
        std::vector<std::size_t> ends;
        for (std::size_t first = 0; first < drafts_.size(); first = ends.back()) {
            ends.push_back(endOfPart(first));
            OutputPart part{key, parts.size(), ends.back() == drafts_.size()};
            if (auto why = describe(first, ends.back(), part))
                return std::move(*why);
            parts.push_back({request_.queue, request_.results, {}, {}, {}, std::move(part)});
        }
        for (auto next = drafts_.begin(); SettleJobs & part : parts) {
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
        for (std::size_t bytes = contentBytes(drafts_[first]);
             end < std::min(drafts_.size(), first + messagesMax_); ++end) {
            if (bytes += contentBytes(drafts_[end]); bytes > partBytesMax)
                break;
        }
        return end;
    }

    std::optional<Error> describe(std::size_t first, std::size_t end, OutputPart& part) const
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
                const messaging::Draft& predecessor = drafts_[place->second];
                if (place->second >= i)
                    return Error{Error::Kind::Invalid,
                                 "the job \"" + drafts_[i].msgId + "\" waits for \"" + id +
                                     "\", which comes after it. Among so many messages, list "
                                     "predecessors first" +
                                     nothingHappened};
                if (predecessor.hasPredecessors() && predecessor.job->yields())
                    return Error{Error::Kind::Invalid, "the job \"" + id +
                                                           "\" is unique and has predecessors, so no job can "
                                                           "wait for it. Leave out unique, or add replace" +
                                                           nothingHappened};
                if (place->second < first)
                    recipients.insert(predecessor.recipient);
            }
        }
        part.earlierRecipients.assign(recipients.begin(), recipients.end());
        part.outsideIds.assign(outside.begin(), outside.end());
        return std::nullopt;
    }

    SettleJobs& request_;
    std::vector<messaging::Draft>& drafts_;
    const std::size_t messagesMax_;
    /// The first message with each id. The views end when cut() moves the messages.
    std::unordered_map<std::string_view, std::size_t> places_;
};

} // namespace

Result<OutputParts> cutOutput(SettleJobs request, std::size_t messagesMax)
{
    request.results.front().sends = 0;
    return Cutter(request, messagesMax).cut();
}

} // namespace dsmsg::queues
