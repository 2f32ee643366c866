// SPDX-License-Identifier: GPL-3.0-or-later
//
// A message that the tokens have forbidden ever since it was first submitted is not committed. A message that
// they have always allowed is not denied, unless its times are wrong.
#pragma once

#include <map>

#include "app/sim/checkers/TokenHistory.h"

namespace dsmsg::sim {

class Rights final : public Checker
{
public:
    Rights(const CommittedLog& committed, const TokenHistory& tokens)
        : committed_(committed)
        , tokens_(tokens)
    {
    }
    std::string name() const override { return "Rights"; }
    void onSubmission(const ClusterView&, const replica::Submission& submission) override;
    void onOutcome(const ClusterView&, const Address& address, const replica::SendResult& result) override;
    void onStep(const ClusterView&, const NodeView&) override;

private:
    struct Sent
    {
        std::string sender;
        messaging::Credential credential;
        std::size_t since = 0; ///< the version of the tokens that was in force at its first submission
        bool mayBeInvalid = false;
    };
    static bool allows(const messaging::Access& access, const Address& address, const Sent& sent);
    void checkCommitted(const Address& address);

    const CommittedLog& committed_;
    const TokenHistory& tokens_;
    std::map<Address, Sent> sent_;
    LogIndex seen_;
};

} // namespace dsmsg::sim
