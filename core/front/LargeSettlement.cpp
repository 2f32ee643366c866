// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/LargeSettlement.h"

#include "core/base/NewUuid.h"
#include "core/queues/OutputParts.h"

namespace dsmsg::front {

namespace {

constexpr std::size_t partMessagesMax = 1024;

void sendNext(const Client& client, const std::shared_ptr<queues::OutputParts>& parts,
              Then<queues::SettledJobs> then)
{
    queues::SettleJobs part = std::move(parts->front());
    parts->pop_front();
    client.settle(std::move(part),
                  [client, parts, then = std::move(then)](Outcome<queues::SettledJobs> outcome) {
                      auto* settled = std::get_if<queues::SettledJobs>(&outcome);
                      if (settled != nullptr)
                          settled->sent.clear();
                      if (settled == nullptr || parts->empty() || settled->results.empty() ||
                          !settled->results.front().lost.empty())
                          return then(std::move(outcome));
                      sendNext(client, parts, then);
                  });
}

} // namespace

void settleInParts(const Client& client, queues::SettleJobs request, Then<queues::SettledJobs> then)
{
    if (request.results.size() != 1 || request.results.front().action != queues::SettleAction::Done)
        return then(
            Failure{Code::TooLarge, "a request with over " + std::to_string(messaging::entryMessagesMax) +
                                        R"( messages in send must have one result, with "do": "done")"});
    for (replica::Draft& draft : request.send) {
        if (draft.msgId.empty())
            draft.msgId = newUuid();
    }
    auto parts = queues::cutOutput(std::move(request), partMessagesMax);
    if (!parts)
        return then(Failure{parts.error().kind == Error::Kind::Refused ? Code::Conflict : Code::Invalid,
                            parts.error().text});
    sendNext(client, std::make_shared<queues::OutputParts>(std::move(*parts)), std::move(then));
}

} // namespace dsmsg::front
