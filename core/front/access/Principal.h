// SPDX-License-Identifier: GPL-3.0-or-later
//
// An authenticated client and its rights. While a cluster has no tokens, every client may do everything.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/front/Failure.h"
#include "core/front/access/GuardedReader.h"
#include "core/front/access/Operation.h"

namespace dsmsg::front {

class Principal
{
public:
    enum class Kind : std::uint8_t
    {
        Anonymous, ///< a client of an open cluster
        Token,
        Node, ///< proved to belong to the cluster
        Unauthenticated,
        /// This node does not know the tokens of its cluster (replica/TokenWatch.h), and refuses for now.
        Unverified,
        /// As Unverified, on a blank node. That node shows its own status, and forwards the requests that the
        /// leader can check.
        Deferred
    };

    /// `token`: for the kind Token. `why`: the error text if the client is refused. `reader` outlives this.
    Principal(Kind kind, messaging::MessageReader& reader, messaging::Credential credential = {},
              std::shared_ptr<const messaging::Token> token = {}, std::string why = {});

    Kind kind() const { return kind_; }
    /// The credential that the client presented, for the leader to check.
    const messaging::Credential& credential() const { return credential_; }
    /// Null unless the kind is Token.
    const std::shared_ptr<const messaging::Token>& token() const { return token_; }
    /// Gives the client the present form of its token, which has lost no right. All its holders see that.
    void widen(std::shared_ptr<const messaging::Token> token) const
    {
        token_ = std::move(token);
        reader_.guardFor(hidesFrom());
    }
    std::string name() const; ///< for display
    /// The id space in which the client looks for an id, unless it names another.
    std::string idSpace() const { return token_ ? token_->idSpace : std::string(); }
    bool readsAudit() const { return !hidesFrom(); }
    /// Leaves out the messages that the client may not read.
    messaging::MessageReader& reader() const { return reader_; }

    std::optional<Failure> refusal(const Operation& operation, std::string_view name) const;
    std::optional<Failure> sendRefusal(const replica::Draft& draft) const;
    bool mayRead(std::string_view recipient) const
    {
        return kind_ == Kind::Anonymous || (token_ && token_->mayRead(recipient));
    }
    bool mayReadMessage(const messaging::Message& message) const
    {
        return kind_ == Kind::Anonymous || (token_ && token_->mayReadMessage(message));
    }
    bool mayReadSome(std::span<const messaging::TopicFilter> filters) const;
    /// Refuses unless the client may read all that `filter` matches. For consumers that must skip no message.
    std::optional<Failure> refusalOfAll(const messaging::TopicFilter& filter) const;
    /// Restricts a query or a subscription to what the client may read. Forbidden: it is for one recipient
    /// or for filters alone, and the client may read nothing of that.
    template <class Query>
    std::optional<Failure> limit(Query& query) const
    {
        query.principal = hidesFrom();
        if (query.principal && !query.filters.empty() && !mayReadSome(query.filters))
            return unless(false, messaging::Act::Read,
                          query.principal->isUser() ? query.filters.front().text()
                                                    : std::string(query.filters.front().stem()) +
                                                          (query.filters.front().hasWildcards() ? "*" : ""));
        const bool may = !query.principal || !query.recipient || query.principal->mayRead(*query.recipient);
        return unless(may, messaging::Act::Read, query.recipient.value_or(std::string()));
    }

private:
    /// The token by which reads are restricted; null: nothing is hidden.
    std::shared_ptr<const messaging::Token> hidesFrom() const;
    std::optional<Failure> unless(bool may, messaging::Act act, std::string_view name) const;

    const Kind kind_;
    const messaging::Credential credential_;
    mutable std::shared_ptr<const messaging::Token> token_;
    const std::string why_;
    mutable GuardedReader reader_;
};

using PrincipalPtr = std::shared_ptr<const Principal>;

} // namespace dsmsg::front
