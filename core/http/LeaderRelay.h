// SPDX-License-Identifier: GPL-3.0-or-later
//
// Orders that only the leader carries out, for clients that do not ask who leads: a node that does not lead
// has the front of the leader answer them, over the link between the two, and repeats them through an
// election. The leader judges each by the credential of its client. In the HTTP thread.
#pragma once

#include <QObject>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "core/http/AnswerSink.h"
#include "core/http/Departures.h"
#include "core/http/HttpLimits.h"
#include "core/http/SlotTable.h"
#include "core/node/Gateway.h"

namespace dsmsg::http {

/// Who carries an order out.
enum class By : std::uint8_t
{
    ThisNode,
    Leader,
    LeaderOnce, ///< giving it again would be another order
};

class LeaderRelay final : public QObject
{
    Q_OBJECT

public:
    /// Instead of a connection, where none waits for the answer: ReplyTo::request is a place in this relay.
    static constexpr std::uint64_t noConnection = 0;
    /// A status between nodes: nothing yet, and the client wants to wait on. The request comes again, with
    /// the seconds that it has waited as the parameter `waited`.
    static constexpr int waitsOn = 102;
    using Dispatch =
        std::function<void(const Request& request, ReplyTo to, const messaging::Credential& credential)>;

    /// `dispatch` answers as this node can. All of them outlive the relay.
    LeaderRelay(node::Gateway& gateway, AnswerSink& sink, const HttpLimits& limits, Departures& departures,
                Dispatch dispatch);

    void carry(const Request& request, By by, ReplyTo to, const Visitor& visitor);
    /// What this node answered to `noConnection`.
    void answered(std::uint64_t place, Response response);
    /// Departures::watch() for the client whose request has that place. Whether the client of another node
    /// has left is not known here.
    Departures::Flag watch(std::uint64_t place, const VisitorPtr& visitor);

private:
    using Time = std::chrono::steady_clock::time_point;
    struct Open
    {
        Request request; ///< its body is `body`
        std::string body;
        ReplyTo to;
        Departures::Flag left; ///< null: another node knows
        By by = By::Leader;
        messaging::Credential credential; ///< judged anew at each attempt
        bool judged = true;               ///< as replica::Submission has it
        Time since;
        Time deadline;
        std::string query;                     ///< as it came
        Response redirect;                     ///< for a leader that takes nothing from this node
        std::function<void(std::string)> peer; ///< set: a front asks that has all the rest
    };

    void serve(std::string_view request, std::function<void(std::string)> answer);
    void tryHere(std::uint64_t place);
    void told(std::uint64_t place, const Result<std::string>& answer);
    void tryAgain(std::uint64_t place, Response otherwise);
    void waitOn(std::uint64_t place);
    void finish(std::uint64_t place, Response response);

    node::Gateway& gateway_;
    AnswerSink& sink_;
    const HttpLimits& limits_;
    Departures& departures_;
    const Dispatch dispatch_;
    SlotTable<std::shared_ptr<Open>> open_;
    std::size_t bytes_ = 0;                     ///< of their bodies
    std::map<std::string, std::size_t> byPath_; ///< how many of this node's clients wait there
};

} // namespace dsmsg::http
