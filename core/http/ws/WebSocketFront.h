// SPDX-License-Identifier: GPL-3.0-or-later
//
// GET /ws: makes a WebSocket of the connection, on which requests may have been served before, and keeps the
// WebSockets. Publishing goes through the same SubmissionQueue as /send, subscribing through the same Feed as
// /events.
#pragma once

#include <QObject>
#include <QTimer>
#include <cstdint>
#include <unordered_map>
#include <vector>

#include "core/http/AnswerSink.h"
#include "core/http/SubmissionQueue.h"
#include "core/http/ws/WebSocketConnection.h"
#include "core/node/Gateway.h"

namespace dsmsg::http {

struct Caller;

class WebSocketFront final : public QObject, private WebSocketOwner, private OutcomeReceiver
{
    Q_OBJECT

public:
    /// All outlive the front, which must live as long as the queue has outcomes to give.
    struct Parts
    {
        node::Gateway& gateway;
        SubmissionQueue& submissions;
        Feed& feed;
        AnswerSink& sink;
        const HttpLimits& limits;
    };
    explicit WebSocketFront(Parts parts);

    void open(const Request& request, const Caller& caller);
    /// Says goodbye to everybody.
    void closeAll();
    std::size_t connectionCount() const { return connections_.size(); }

private:
    /// Its terms are agreed on; hello waits for what the node says of itself.
    struct Newcomer
    {
        ReplyTo to;
        WebSocketTerms terms;
        bool seesPeers = true; ///< Request has it
        VisitorPtr visitor;
        Detail detail = Detail::Whole;
    };

    void welcome(const node::NodeStatus& status);
    void sweep();

    void opened(WebSocketConnection& connection) override;
    std::optional<Refusal> publish(WebSocketConnection& connection, std::uint64_t ref, replica::Draft&& draft,
                                   replica::AckLevel ack) override;
    void closed(WebSocketConnection& connection) override;
    void settled(const Settled& one) override;

    const Parts parts_;
    std::vector<Newcomer> newcomers_;
    std::unordered_map<std::uint64_t, WebSocketConnection*> connections_; ///< owned by the HTTP connections
    std::uint64_t lastConnection_ = 0;
    QTimer sweeper_;
};

} // namespace dsmsg::http
