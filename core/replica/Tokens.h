// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tokens are given out, changed and revoked through the log; the state decides whether a change is allowed
// (messaging/Access.h). A leader that finds no token proposes Settings::firstTokens.
#pragma once

#include "core/replica/Orders.h"

namespace dsmsg::replica {

class Tokens final : public Part
{
public:
    Tokens(Engine& engine, Leadership& leadership, Orders& orders, const Settings& settings)
        : engine_(engine)
        , leadership_(leadership)
        , orders_(orders)
        , first_(*settings.firstTokens)
    {
    }

    void handle(const ChangeToken& change, AnswerTo<ChangeToken> answer);
    void handle(const AmendToken& amend, AnswerTo<AmendToken> answer);
    void handle(const ChangeHook& change, AnswerTo<ChangeHook> answer);
    void handle(const ChangeUsers& change, AnswerTo<ChangeUsers> answer);
    void handle(const RemoveOwner& remove, AnswerTo<RemoveOwner> answer);
    void handle(const FindOwners& request, AnswerTo<FindOwners> answer);
    /// The tokens and their rights, as applied here.
    const std::shared_ptr<const messaging::Access>& access() const { return access_; }

    void applied(const StateReport& report) override { access_ = report.access; }
    void leadershipChanged() override { areFirstProposed_ = false; }
    void endTurn() override
    {
        if (!first_.empty() && access_->open() && !areFirstProposed_)
            proposeFirst();
    }

private:
    void proposeFirst();
    void carryOut(const Result<messaging::SetToken>& resolved, AnswerTo<ChangeToken> answer);

    Engine& engine_;
    Leadership& leadership_;
    Orders& orders_;
    const std::vector<messaging::Token>& first_;
    bool areFirstProposed_ = false; ///< in this term
    std::shared_ptr<const messaging::Access> access_ = std::make_shared<const messaging::Access>();
};

} // namespace dsmsg::replica
