// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stores the messages of a SendGraph, in a batch of the queues, and answers as for any other messages.
#pragma once

#include "core/replica/queues/QueueBatcher.h"

namespace dsmsg::replica {

class Graphs final : public Part
{
public:
    /// `url`: that of this node.
    Graphs(Engine& engine, const Leadership& leadership, const Screening& screening, QueueBatcher& queues,
           const std::string& url)
        : engine_(engine)
        , leadership_(leadership)
        , screening_(screening)
        , queues_(queues)
        , url_(url)
    {
    }

    void handle(const SendGraph& request, AnswerTo<SendGraph> answer);
    void stop(const std::string& why) override;

private:
    std::optional<Error> lackOfRoom(const SendGraph& request) const;
    /// Reads the times of the stored messages. `marks`: those of the request's messages.
    void describe(std::vector<queues::SentMessage> sent, std::vector<messaging::Marks> marks,
                  AnswerTo<SendGraph> answer);

    Engine& engine_;
    const Leadership& leadership_;
    const Screening& screening_;
    QueueBatcher& queues_;
    const Constant<std::string> url_;
    /// The requests in describe(), in the order in which the state answers.
    std::deque<AnswerTo<SendGraph>> described_;
};

} // namespace dsmsg::replica
