// SPDX-License-Identifier: GPL-3.0-or-later
//
// Who asks, and what they may do. While a cluster has no tokens everybody may do everything.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/http/FeedNotices.h"
#include "core/http/Refusal.h"
#include "core/http/access/GuardedReader.h"
#include "core/replica/Submission.h"

namespace dsmsg::http {

struct Route;

class Visitor
{
public:
    enum class Kind : std::uint8_t
    {
        Anybody, ///< of an open cluster
        Holder,  ///< of a token
        Node,    ///< that proved itself to belong to the cluster
        Stranger,
        /// Of a node that does not know the tokens of its cluster (replica/TokenWatch.h): it gets 503.
        Unjudged,
        /// The same on a blank node, which shows how it is, and passes on what the leader can judge.
        Guest
    };

    /// `token`: of a Holder. `why`: a Stranger is one. `reader` outlives this.
    Visitor(Kind kind, messaging::MessageReader& reader, messaging::Credential credential = {},
            std::shared_ptr<const messaging::Token> token = {}, std::string why = {});

    Kind kind() const { return kind_; }
    /// What it showed, for the leader.
    const messaging::Credential& credential() const { return credential_; }
    /// Null but for a Holder.
    const std::shared_ptr<const messaging::Token>& token() const { return token_; }
    std::string name() const; ///< for people
    messaging::MessageReader& reader() const { return reader_; }
    /// See http::firstKeptAfter. Of all messages: what is hidden from the visitor was not removed, and
    /// numbers are no secret.
    Result<std::uint64_t> firstKeptAfter(FeedOrder order, std::uint64_t position) const
    {
        return http::firstKeptAfter(whole_, order, position);
    }

    /// 401, 503, or 403 with the right that is missing. `name`: what stands in the path, decoded.
    std::optional<Refusal> refusal(const Route& route, std::string_view name) const;
    std::optional<Refusal> sendRefusal(const replica::Draft& draft) const;
    /// Leaves in a query, or the wish of a subscriber, what the visitor may read. 403: it is for one
    /// recipient alone, whose messages the visitor may not have.
    template <class Query>
    std::optional<Refusal> limit(Query& query) const
    {
        query.holder = hidesFrom();
        const bool may = !query.holder || !query.recipient || query.holder->mayRead(*query.recipient);
        return unless(may, messaging::Act::Read, query.recipient.value_or(std::string()));
    }

private:
    /// Whose rights a read is measured by; null: nothing is hidden.
    std::shared_ptr<const messaging::Token> hidesFrom() const;
    std::optional<Refusal> unless(bool may, messaging::Act act, std::string_view name) const;

    const Kind kind_;
    const messaging::Credential credential_;
    const std::shared_ptr<const messaging::Token> token_;
    const std::string why_;
    messaging::MessageReader& whole_;
    mutable GuardedReader reader_;
};

using VisitorPtr = std::shared_ptr<const Visitor>;

} // namespace dsmsg::http
