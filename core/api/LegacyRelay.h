// SPDX-License-Identifier: GPL-3.0-or-later
//
// The way to the leader while a member runs a version before raft::requestsSince: the whole HTTP request
// travels over the link between the nodes, and is repeated through an election. It loses its headers, and the
// leader does not learn that the client has left. Once every member is upgraded, replica::RequestForwarding
// takes over. In the HTTP thread.
#pragma once

#include <QObject>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "core/api/Caller.h"
#include "core/front/SlotTable.h"
#include "core/http/QtRouter.h"

namespace dsmsg::api {

class LegacyRelay final : public QObject
{
public:
    /// The connection id of an answer that goes to this relay: ReplyTo::request is then a place in it.
    static constexpr std::uint64_t noConnection = 0;
    /// A status between nodes: nothing yet, and the client wants to wait on. The request comes again, with
    /// the seconds that it has waited as the parameter `waited`.
    static constexpr int waitsOn = 102;

    /// Answers as this node can, without forwarding. The connection is the client's.
    using Dispatch =
        std::function<void(const Request&, ReplyTo, front::ConnectionId, const messaging::Credential&)>;

    /// All of them outlive the relay.
    LegacyRelay(node::Gateway& gateway, http::QtRouter& router, const HttpLimits& limits, Dispatch dispatch);

    bool isNeeded() const { return gateway_.hasOlderMember(); }
    void carry(const Request& request, const Caller& caller);
    /// Receives this node's answer to `noConnection`.
    void answered(std::uint64_t place, Response response);

private:
    using Time = std::chrono::steady_clock::time_point;

    struct Open
    {
        std::optional<http::KeptRequest> kept;
        std::optional<Caller> caller; ///< its credential is judged anew at each attempt
        replica::Cancellation left;
        bool repeatable = true;
        Time since;
        Time deadline;
        std::string query;                     ///< as it came
        Response redirect;                     ///< for a leader that takes nothing from this node
        std::function<void(std::string)> peer; ///< set: another node relays the request, and keeps the rest
    };

    void serve(std::string_view request, std::function<void(std::string)> answer);
    void tryHere(std::uint64_t place);
    void told(std::uint64_t place, const Result<std::string>& answer);
    void tryAgain(std::uint64_t place, Response otherwise);
    void waitOn(std::uint64_t place);
    void finish(std::uint64_t place, Response response);

    node::Gateway& gateway_;
    http::QtRouter& router_;
    const HttpLimits& limits_;
    const Dispatch dispatch_;
    front::SlotTable<std::shared_ptr<Open>> open_;
    std::size_t bytes_ = 0;                     ///< of their bodies
    std::map<std::string, std::size_t> byPath_; ///< how many of this node's clients wait there
};

} // namespace dsmsg::api
