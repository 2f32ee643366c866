// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the front admits by: the tokens of a node, whether they are current, and the fan-out. The apply thread
// sets the tokens before it tells of the messages that it has applied with them, so that a revoked token gets
// none of those.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <utility>

#include "core/messaging/Access.h"
#include "core/messaging/topics/FanOut.h"
#include "core/replica/TokenKnowledge.h"

namespace dsmsg::node {

/// Any thread.
class SharedAccess
{
public:
    using Tokens = std::shared_ptr<const messaging::Access>;

    Tokens tokens() const { return get(tokens_); }
    replica::TokenKnowledge knowledge() const { return get(knowledge_); }
    std::shared_ptr<const messaging::FanOut> fanOut() const { return get(fanOut_); }

    void set(const std::shared_ptr<const messaging::FanOut>& fanOut)
    {
        const std::lock_guard lock(mutex_);
        fanOut_ = fanOut;
    }
    void set(const Tokens& tokens) { change(tokens_, tokens); }
    void set(replica::TokenKnowledge knowledge) { change(knowledge_, knowledge); }

    /// `changed` is called in the thread that makes a change, and must only post an event. Empty: no
    /// callback.
    void setSink(std::function<void()> changed)
    {
        const std::lock_guard lock(mutex_);
        changed_ = std::move(changed);
        if (changed_)
            changed_();
    }

private:
    template <class Value>
    Value get(const Value& member) const
    {
        const std::lock_guard lock(mutex_);
        return member;
    }
    template <class Value>
    void change(Value& member, const Value& value)
    {
        const std::lock_guard lock(mutex_);
        if (member == value)
            return;
        member = value;
        if (changed_)
            changed_();
    }

    mutable std::mutex mutex_;
    Tokens tokens_ = std::make_shared<const messaging::Access>();
    replica::TokenKnowledge knowledge_ = replica::TokenKnowledge::Awaited;
    std::shared_ptr<const messaging::FanOut> fanOut_;
    std::function<void()> changed_;
};

} // namespace dsmsg::node
