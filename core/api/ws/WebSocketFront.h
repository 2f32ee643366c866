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

#include "core/api/Caller.h"
#include "core/api/ws/WebSocketConnection.h"
#include "core/front/SubmissionQueue.h"

namespace dsmsg::api {

class WebSocketFront final : public QObject, private WebSocketOwner, private front::OutcomeReceiver
{
    Q_OBJECT

public:
    /// `limits` outlives this object, which must live as long as the front may deliver outcomes.
    explicit WebSocketFront(const HttpLimits& limits);

    void open(const Request& request, const Caller& caller);
    /// Closes all WebSockets.
    void closeAll();
    std::size_t connectionCount() const { return connections_.size(); }

private:
    /// A client whose handshake is accepted. Its hello waits for the node's information.
    struct Newcomer
    {
        Caller caller;
        http::WebSocketTerms terms;
        bool seesPeers = true; ///< as in Request
        Detail detail = Detail::Whole;
    };

    void welcome(const front::Outcome<front::NodeInfo>& outcome);
    void sweep();

    void opened(WebSocketConnection& connection) override;
    std::optional<Refusal> publish(WebSocketConnection& connection, std::uint64_t ref, replica::Draft&& draft,
                                   replica::AckLevel ack) override;
    void closed(WebSocketConnection& connection) override;
    void settled(const front::Settled& one) override;

    const HttpLimits& limits_;
    std::vector<Newcomer> newcomers_;
    std::unordered_map<std::uint64_t, WebSocketConnection*> connections_; ///< owned by the HTTP connections
    std::uint64_t lastConnection_ = 0;
    QTimer sweeper_;
};

} // namespace dsmsg::api
