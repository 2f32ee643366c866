// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/api/Caller.h"
#include "core/api/json/DraftReader.h"
#include "core/api/json/OutcomeJson.h"
#include "core/front/SubmissionQueue.h"

namespace dsmsg::api {

/// POST /send/batch: many messages in one request, each with a result of its own, in their order. Some may be
/// taken and others not, unless the batch is a graph of jobs.
class BatchWrites final : private front::OutcomeReceiver
{
public:
    /// Both arguments outlive this object, which must live as long as the front may deliver outcomes.
    BatchWrites(AnswerSink& sink, const HttpLimits& limits)
        : sink_(sink)
        , limits_(limits)
    {
    }
    /// `isGraph`: the batch is one even if no message has predecessors.
    void submit(const Request& request, const Caller& caller, bool isGraph);

private:
    /// One request whose results are still coming, in whatever order.
    struct Group
    {
        ReplyTo to;
        std::string query;                                       ///< for a redirect
        const char* path = nullptr;                              ///< likewise
        bool seesPeers = true;                                   ///< see Request::seesPeers
        Detail detail = Detail::Whole;
        std::string text;                                        ///< results, as they came
        std::vector<std::pair<std::size_t, std::size_t>> slices; ///< of `text`, begin and size, by message
        std::size_t missing = 0;
        std::size_t accepted = 0;
        std::size_t refused = 0;   ///< nothing was appended, for want of a leader, room or disk
        std::size_t diskFull = 0;  ///< of those
        std::size_t undecided = 0; ///< may be in the log all the same
        int denial = 0; ///< the HTTP status of the messages that must not be retried; 400 if they differ
        std::string leaderUrl;     ///< of the leader that took them, else of the one that would
    };

    void submitGraph(std::vector<DraftOrRefusal>& messages, replica::AckLevel ack, const Caller& caller,
                     std::uint64_t number);
    void settled(const front::Settled& one) override;
    static void count(Group& group, const replica::SendResult& result);
    static void count(Group& group, const Refusal& refusal);
    template <class Write>
    static void addResult(Group& group, std::size_t position, Write write);
    void finishIfComplete(std::uint64_t number);
    static Response answerTo(const Group& group);

    AnswerSink& sink_;
    const HttpLimits& limits_;
    front::SlotTable<Group> groups_;
};

} // namespace dsmsg::api
