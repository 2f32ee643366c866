// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/load/Sender.h"

#include "core/client/HeadersJson.h"

namespace dsmsg::load {

Sender::Sender(Window window, Transport transport, Source source, std::function<void()> idle)
    : window_(window)
    , transport_(std::move(transport))
    , source_(std::move(source))
    , idle_(std::move(idle))
{
}

void Sender::fill()
{
    while (requests_ < window_.requests && sendRequest())
        ++requests_;
    if (requests_ == 0)
        idle_();
}

/// A request takes the messages that the source has now; it does not wait to fill a batch.
bool Sender::sendRequest()
{
    constexpr qsizetype bytesMax = 1 << 20; ///< of payloads and headers; far below what the nodes take
    QList<client::Draft> drafts;
    std::vector<decltype(Message::settled)> settled;
    for (qsizetype bytes = 0; drafts.size() < window_.batch && bytes < bytesMax;) {
        auto message = source_();
        if (!message)
            break;
        bytes += message->draft.payload.size() + client::headerBytes(message->draft.headers);
        drafts.append(std::move(message->draft));
        settled.push_back(std::move(message->settled));
    }
    if (drafts.isEmpty())
        return false;
    counts_.sent += quint64(drafts.size());
    counts_.inFlight += quint64(drafts.size());
    transport_(std::move(drafts),
               [this, settled = std::move(settled)](const QList<client::SendResult>& results) {
                   --requests_;
                   for (qsizetype i = 0; i < results.size(); ++i) {
                       count(results[i]);
                       settled[std::size_t(i)](results[i]);
                   }
                   fill();
               });
    return true;
}

void Sender::count(const client::SendResult& result)
{
    using enum client::SendOutcome;
    --counts_.inFlight;
    if (result.isStored()) {
        ++counts_.stored;
        counts_.belowQuorum += result.outcome == Committed ? 1 : 0;
        counts_.beforeMajority += result.outcome == Acknowledged && !result.committed ? 1 : 0;
        counts_.duplicates += result.duplicate ? 1 : 0;
        counts_.differing += result.differs ? 1 : 0;
        return;
    }
    ++(result.outcome == Unknown ? counts_.unknown : counts_.notStored);
    counts_.refused += result.outcome == Refused ? 1 : 0;
    counts_.lastReason = result.reason;
}

} // namespace dsmsg::load
