// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/DecidedBatch.h"

#include "core/queues/Linking.h"

namespace dsmsg::queues {

void Joiners::bequeath(std::span<messaging::Draft> drafts) const
{
    for (const FlowChange::Members& members : change.members) {
        for (messaging::Draft& draft : drafts.subspan(members.first, members.count)) {
            if (draft.group.empty())
                draft.group = group;
            if (!ref.empty() && (!draft.job || draft.job->ref.empty()))
                (draft.job ? *draft.job : draft.job.emplace()).ref = ref;
        }
    }
}

std::vector<messaging::Draft> DecidedBatch::takeMessages(std::span<QueueRequest> requests)
{
    std::vector<messaging::Draft> all;
    const auto enrol = [&](std::vector<Joiners>& flows, std::span<messaging::Draft> drafts) {
        for (Joiners& flow : flows) {
            flow.bequeath(drafts);
            for (FlowChange::Members& members : flow.change.members)
                members.first += all.size();
            operations.emplace_back(std::move(flow.change));
        }
    };
    for (std::size_t i = 0; i < requests.size(); ++i) {
        auto* settle = std::get_if<SettleJobs>(&requests[i]);
        if (settle == nullptr || replies[i].when != When::Applied)
            continue;
        enrol(replies[i].joiners, settle->send);
        const std::vector<SentMessage>& sent = std::get<SettledJobs>(replies[i].answer).sent;
        for (std::size_t k = 0; k < sent.size(); ++k) {
            if (sent[k].duplicate) // the request is a repeat, and only its take is new
                continue;
            messaging::Draft& draft = all.emplace_back(std::move(settle->send[k]));
            draft.msgId = sent[k].msgId;
            if (draft.job)
                draft.job->links = std::move(settle->linking->links[k]);
        }
    }
    enrol(joiners, messages);
    std::ranges::move(messages, std::back_inserter(all));
    return all;
}

} // namespace dsmsg::queues
