// SPDX-License-Identifier: GPL-3.0-or-later
//
// The node's end of a run (messaging/sessions/Steps.h): gathers the steps of its clients into batches,
// repeats each until it is answered, and detects when the run is lost. No thread, no I/O.
#pragma once

#include <deque>
#include <set>

#include "core/base/FairQueue.h"
#include "core/replica/sessions/SessionRequests.h"

namespace dsmsg::replica {

class Uplink
{
public:
    /// `run` is random, and not 0.
    Uplink(std::uint64_t run, Instant now)
        : run_(run)
        , heard_(now)
    {
    }

    std::uint64_t run() const { return run_; }
    /// Queues a step, with its `message` if it publishes, and returns the size that is counted for it. The
    /// steps of one `party` keep their order, and the parties take turns. `copies`: see messaging::FanOut.
    std::size_t add(messaging::Step step, std::optional<Draft> message = {}, std::uint64_t party = 0,
                    std::uint64_t copies = 0);
    /// The size of the steps that are in no batch yet.
    std::size_t waitingBytes() const { return waitingBytes_; }
    bool isIdle() const
    {
        return waiting_.empty() && (flights_.empty() || flights_.front().request.batch.steps.empty());
    }

    /// The messages of the next messaging::UnstoredBatch, and its number.
    CborWriter& unstored() { return unstored_; }
    std::uint64_t unstoredNumber() const { return unstoredNumber_; }

    /// The request to send now; null: none is due. Report what comes of it by answered() or failed(), with
    /// the number of its batch.
    const ExchangeSessions* next(Instant now);
    void failed(std::uint64_t number, Instant now);

    struct Confirmation
    {
        std::uint64_t connection = 0;
        std::optional<messaging::StepRefusal> refusal;
        std::shared_ptr<const Draft> message{}; ///< set if the refusal is NoRoom
    };
    /// Takes the answer to the batch `number`. Returns a confirmation for each step that it shows to be
    /// applied, in order. None: a later answer has overtaken this one.
    std::optional<std::vector<Confirmation>> answered(std::uint64_t number, const ExchangedSessions& answer);
    /// The cluster counts all connections as closed, or soon will. Close them, and begin another run.
    bool isLost(Instant now) const { return ended_ || now - heard_ > timeout_; }

private:
    struct Waiting
    {
        messaging::Step step;
        std::optional<Draft> message;
        std::size_t bytes = 0;
    };

    /// A request whose outcome is not known.
    struct Flight
    {
        ExchangeSessions request;
        bool isPlain = false; ///< its steps need only a yes or a no, so another batch may follow at once
        bool isSent = false;
        Instant sent{};
    };

    ExchangeSessions gather();
    bool wantsBatch(Instant now) const;
    /// The batch in flight with that number; null: it has been answered.
    Flight* flight(std::uint64_t number);
    void confirm(const ExchangeSessions& request, const messaging::RunReport& report,
                 std::vector<Confirmation>& confirmations);

    const std::uint64_t run_;
    FairQueue<std::uint64_t, Waiting> waiting_;
    std::size_t waitingBytes_ = 0;
    std::set<std::uint64_t> wanted_; ///< connections that wait for their sessions
    std::deque<Flight> flights_;     ///< by their numbers
    std::uint64_t nextNumber_ = 0;
    CborWriter unstored_;
    std::uint64_t unstoredNumber_ = 1;
    std::uint64_t unstoredKnown_ = 0;
    Release release_ = Release::V1_0; ///< from the last ExchangedSessions
    bool ended_ = false;
    Instant sent_;
    Instant heard_; ///< when the last answered request was sent
    Instant notBefore_;
    Duration timeout_ = std::chrono::seconds(6);
};

} // namespace dsmsg::replica
