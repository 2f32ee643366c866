// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "core/api/Caller.h"
#include "core/front/SubmissionQueue.h"

namespace dsmsg::api {

/// The specifics of a route that takes one message.
struct WriteForm
{
    std::string_view path; ///< the target of a redirect on the leader; empty: no redirects
    Response (*accepted)(const replica::Accepted&);
};

/// Requests that write one message through the log. Redirects and refusals look alike on all of them.
class SingleWrites final : private front::OutcomeReceiver
{
public:
    /// `sink` outlives this, which must live as long as the front has outcomes to give.
    explicit SingleWrites(AnswerSink& sink)
        : sink_(sink)
    {
    }
    /// Answers `to` later, or at once when too much is waiting. `form` lives as long as the program.
    /// `otherwise` is sent instead when the id belongs to another message.
    void submit(replica::Draft&& draft, replica::AckLevel ack, const WriteForm& form, const Request& request,
                const Caller& caller, std::unique_ptr<replica::Draft> otherwise = {});

private:
    struct Otherwise
    {
        replica::Draft draft;
        front::Client client;
    };

    struct Waiting
    {
        const WriteForm* form = nullptr;
        std::string query;     ///< for a redirect
        bool seesPeers = true; ///< as in Request
        ReplyTo to;
        std::unique_ptr<Otherwise> otherwise;
        replica::AckLevel ack = replica::AckLevel::Default;
    };
    void submit(const front::Client& client, replica::Draft&& draft, Waiting waiting);
    void settled(const front::Settled& one) override;

    AnswerSink& sink_;
    front::SlotTable<Waiting> waiting_;
};

} // namespace dsmsg::api
