// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QTimer>

#include "core/api/Caller.h"
#include "core/api/streams/EventStream.h"
#include "core/front/feed/Feed.h"

namespace dsmsg::api {

/// GET /events?after=&cluster_id=&recipient=&sender=&order=: messages as Server-Sent Events, from any
/// position on, for as long as the client stays.
class EventStreams final : public QObject
{
    Q_OBJECT

public:
    /// `limits` outlives it, and the connections end before it.
    explicit EventStreams(const HttpLimits& limits);

    void open(const Request& request, const Caller& caller);

private:
    void beat();

    const HttpLimits& limits_;
    EventStream::Streams streams_;
    std::string output_;
    QTimer heart_;
};

/// Reads order, after, cluster_id, sender and recipient into `wish`. `lastEventId`, the header, takes
/// precedence over `after`.
std::optional<Refusal> readFeedWish(const std::string& rawQuery, std::string_view lastEventId,
                                    const HttpLimits& limits, front::FeedWish& wish);

} // namespace dsmsg::api
