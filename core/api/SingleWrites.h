// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "core/api/Caller.h"
#include "core/front/SubmissionQueue.h"

namespace dsmsg::api {

/// The specifics of a route that takes one message.
struct WriteForm
{
    std::string_view path; ///< the target of a redirect on the leader; empty: no redirects
    Response (*accepted)(const replica::Accepted&) = nullptr;
};

/// Requests that write one message through the log. Redirects and refusals look alike on all of them.
class SingleWrites final : private front::OutcomeReceiver
{
public:
    using Then = std::function<void(const replica::SendResult&)>;

    /// `sink` outlives this object, which must live as long as the front may deliver outcomes.
    explicit SingleWrites(AnswerSink& sink)
        : sink_(sink)
    {
    }
    /// Answers the caller later, or at once when too much is waiting. `form` lives as long as the program.
    void submit(replica::Draft&& draft, replica::AckLevel ack, const WriteForm& form, const Request& request,
                const Caller& caller);
    /// For a client that cannot follow a redirect. Calls `then` when a majority has the message, or it has
    /// failed; not when the failure is returned.
    std::optional<front::Failure> forward(replica::Draft&& draft, const front::Client& client, Then then);

    /// The HTTP answer for `result`. `query` and `seesPeers` are the members of the Request.
    static Response answerTo(const replica::SendResult& result, const WriteForm& form,
                             std::string_view query = {}, bool seesPeers = true);

private:
    struct Waiting
    {
        const WriteForm* form = nullptr;
        std::string query{};   ///< for a redirect
        bool seesPeers = true; ///< see Request::seesPeers
        ReplyTo to{};
        Then then{}; ///< set by forward(); the other members are then unused
    };
    std::optional<front::Failure> publish(const front::Client& client, replica::Draft&& draft,
                                          replica::AckLevel ack, Waiting waiting);
    void settled(const front::Settled& one) override;

    AnswerSink& sink_;
    front::SlotTable<Waiting> waiting_;
};

} // namespace dsmsg::api
