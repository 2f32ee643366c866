// SPDX-License-Identifier: GPL-3.0-or-later
//
// One subscriber of /events: a subscription of the feed written as Server-Sent Events (WHATWG HTML, 9.2). The
// id of an event is the position it leaves the subscriber at, so that a browser resumes by itself; a
// heartbeat carries the id too, so a subscriber advances even if its filter matches nothing. Notices have
// their own event types, so a client that does not know them ignores them.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <unordered_set>

#include "core/api/Names.h"
#include "core/front/Client.h"
#include "core/http/ResponseStream.h"

namespace dsmsg::api {

class EventStream final : public http::ResponseStream, private front::FeedSink
{
public:
    using Streams = std::unordered_set<EventStream*>;
    /// Shared by all streams of a front, and outlives them.
    struct Parts
    {
        Streams& streams;    ///< holds every stream
        std::string& output; ///< what the stream that is being served has to write
        const HttpLimits& limits;
    };

    EventStream(const Parts& parts, front::FeedOrder order);
    ~EventStream() override;
    EventStream(const EventStream&) = delete;
    EventStream& operator=(const EventStream&) = delete;

    /// Must be called before begin().
    std::optional<front::Failure> subscribe(const front::Client& client, front::FeedWish wish);

    void begin(http::StreamWriter& writer) override;
    void drained() override;
    void ended() override;
    /// Says that the stream is alive if it was silent for `silence`.
    void beat(std::chrono::steady_clock::time_point now, Milliseconds silence);

private:
    bool ready() const override;
    std::optional<std::size_t> unsent() const override { return writer_ != nullptr ? writer_->unsent() : 0; }
    void deliver(const front::FeedItem& item) override;
    void removed(const front::Gap& gap) override;
    void beyondEnd(const front::BeyondEnd& beyond) override;
    void flush() override;
    void broken(const Error& error) override;
    void appendId(std::uint64_t position);
    template <class Notice>
    void appendNotice(std::string_view type, const Notice& notice);

    const Parts parts_;
    const front::FeedOrder order_;
    std::shared_ptr<front::Subscription> subscription_; ///< null after ended()
    http::StreamWriter* writer_ = nullptr;              ///< between begin() and ended()
    std::chrono::steady_clock::time_point lastWrite_{};
};

} // namespace dsmsg::api
