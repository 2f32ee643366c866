// SPDX-License-Identifier: GPL-3.0-or-later
//
// Counts the questions to the Raft thread that are not answered yet: each costs that thread time, so that
// their number has a bound of its own, shared by the routes that ask.
#pragma once

#include <memory>

#include "core/http/AnswerSink.h"
#include "core/http/HttpLimits.h"
#include "core/node/Gateway.h"

namespace dsmsg::http {

class NodeQueries
{
public:
    NodeQueries(node::Gateway& gateway, AnswerSink& sink, const HttpLimits& limits)
        : gateway_(gateway)
        , sink_(sink)
        , limits_(limits)
    {
    }

    /// Answers `to` with render(answer); at the bound answers 503 instead, and asks nothing. An answer that
    /// comes after this object is gone is dropped.
    template <class Question, class Render>
    void ask(ReplyTo to, Question question, Render render)
    {
        askThen(to, std::move(question), rendered(to, std::move(render)));
    }

    /// The same, but `then` sees to the answer by itself, perhaps later.
    template <class Question, class Then>
    void askThen(ReplyTo to, Question question, Then then)
    {
        // Reads may wait for seconds. They have places of their own, so that the node can still be looked at.
        const auto& places = std::is_same_v<Question, replica::ReadBarrier> ? openReads_ : open_;
        carry<typename Question::Answer>(
            places, to, [&](auto answer) { gateway_.ask(std::move(question), std::move(answer)); },
            std::move(then));
    }

    /// ask() for what is no single question to the node: `question` is called with who waits for the reply.
    template <class Reply, class Ask, class Render>
    void askBy(ReplyTo to, Ask&& question, Render render)
    {
        carry<Reply>(open_, to, std::forward<Ask>(question), rendered(to, std::move(render)));
    }

    std::size_t open() const { return *open_; }
    std::uint64_t refused() const { return refused_; } ///< since start, at the bound

private:
    template <class Render>
    auto rendered(ReplyTo to, Render render)
    {
        return [&sink = sink_, to, render = std::move(render)](const auto& reply) {
            sink.answer(to, render(reply));
        };
    }

    template <class Reply, class Ask, class Then>
    void carry(const std::shared_ptr<std::size_t>& places, ReplyTo to, Ask&& question, Then then)
    {
        if (*places >= limits_.pendingQueriesMax) {
            ++refused_;
            sink_.answer(to,
                         refusalResponse({503, "too many questions to this node are waiting; retry later"}));
            return;
        }
        ++*places;
        question([open = std::weak_ptr(places), then = std::move(then)](const Reply& reply) {
            const auto alive = open.lock();
            if (!alive)
                return;
            --*alive;
            then(reply);
        });
    }

    node::Gateway& gateway_;
    AnswerSink& sink_;
    const HttpLimits& limits_;
    std::uint64_t refused_ = 0;
    std::shared_ptr<std::size_t> open_ = std::make_shared<std::size_t>(0);
    std::shared_ptr<std::size_t> openReads_ = std::make_shared<std::size_t>(0);
};

} // namespace dsmsg::http
