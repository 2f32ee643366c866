// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "core/http/AnswerSink.h"
#include "core/http/Caller.h"
#include "core/http/SubmissionQueue.h"

namespace dsmsg::http {

/// What a route that takes one message has of its own.
struct WriteForm
{
    std::string_view path; ///< where a redirect points to on the leader; empty: nobody is redirected
    Response (*accepted)(const replica::Accepted&);
};

/// Requests that write one message through the log. Redirects and refusals look alike on all of them.
class SingleWrites final : private OutcomeReceiver
{
public:
    /// All of them outlive this, which must live as long as the queue has outcomes to give.
    SingleWrites(SubmissionQueue& submissions, AnswerSink& sink)
        : submissions_(submissions)
        , sink_(sink)
    {
    }
    /// Answers `to` later, or at once when too much is waiting. `form` lives as long as the program.
    /// `otherwise` is sent instead when the id belongs to another message.
    void submit(replica::Draft&& draft, replica::AckLevel ack, const WriteForm& form, const Request& request,
                const Caller& caller, std::unique_ptr<replica::Draft> otherwise = {});

private:
    struct Waiting
    {
        const WriteForm* form = nullptr;
        std::string query;     ///< for a redirect
        bool seesPeers = true; ///< Request has it
        ReplyTo to;
        VisitorPtr visitor;
        std::unique_ptr<replica::Draft> otherwise;
        replica::AckLevel ack = replica::AckLevel::Default;
    };
    void submit(replica::Draft&& draft, Waiting waiting);
    void settled(const Settled& one) override;

    SubmissionQueue& submissions_;
    AnswerSink& sink_;
    SlotTable<Waiting> waiting_;
};

} // namespace dsmsg::http
