// SPDX-License-Identifier: GPL-3.0-or-later
//
// Says which messages of a request are jobs of which flow, and what they inherit.
#pragma once

#include "core/queues/Linking.h"
#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

class Enrolment
{
public:
    /// One object serves one request in one batch, after the Linker.
    Enrolment(OpenBatch& batch, const SettleJobs& request)
        : batch_(batch)
        , request_(request)
    {
    }

    /// An error is a failure of the store. Otherwise see refusal().
    Result<std::vector<Joiners>> joiners();
    /// Why the request cannot join its flow; none: it can.
    std::optional<Error>& refusal() { return refusal_; }
    /// The jobs among these messages of the request.
    Result<std::vector<FlowChange::Members>> jobsAmong(std::size_t first, std::size_t count) const;

private:
    /// The queue in which the messages to a recipient count, if they are jobs; empty: there is none.
    std::string queueOf(const std::string& recipient) const;
    Result<void> addOutputs();
    Result<void> addGraph();
    Result<void> join(const messaging::Draft& draft, Joiners joiners);
    /// Makes the members follow this job, which is in that queue.
    void follow(const messaging::StoredMessage& job, const std::string& queue, Joiners& joiners);

    OpenBatch& batch_;
    const SettleJobs& request_;
    std::vector<Joiners> joiners_;
    std::optional<Error> refusal_;
};

/// Whether the result's job returns some of the request's messages, or may do so.
bool mayHaveOutput(const SettleJobs& request, const JobResult& result);

} // namespace dsmsg::queues
