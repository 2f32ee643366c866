// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/Front.h"

#include <QPointer>

#include "core/front/ReportingReader.h"

namespace dsmsg::front {

Front::~Front() = default;

[[gnu::cold]] Front::Front(Parts parts)
    : gateway_(parts.gateway)
    , clock_(parts.clock)
    , limits_(parts.limits)
    , nodeId_(std::move(parts.nodeId))
    , forwards_(parts.forwards)
    , reader_(std::make_unique<AuditPassingReader>(
          std::make_unique<ReportingReader>(std::move(parts.reader), gateway_)))
    , authenticator_(gateway_, *reader_, clock_, parts.secrets)
{
    gateway_.setAccessReceiver([self = QPointer<Front>(this)] {
        if (self)
            self->tokensChanged();
    });
    connect(&expiry_, &QTimer::timeout, this, &Front::endRevoked);
    expiry_.start(std::chrono::milliseconds(500));
    if (!authenticator_.isOpen())
        reader_->follow();
}

void Front::disconnected(ConnectionId connection)
{
    lobby_.left(connection);
    polls_.forget(connection);
    cancellations_.left(connection);
    accounts_.disconnect(connection);
}

Client Front::authenticate(const Connection& connection, const Proof& proof)
{
    return {*this, connection, authenticator_.authenticate(proof, connection.arrival)};
}

void Front::awaitDecision(const Client& client, Proof proof, std::size_t bytes, Then<Client> then)
{
    lobby_.hold(
        {client.connection_, std::move(proof), client.principal_, bytes,
         [this, connection = client.connection_, then = std::move(then)](Outcome<PrincipalPtr> decision) {
             if (auto* failure = std::get_if<Failure>(&decision))
                 return then(std::move(*failure));
             then(Client(*this, connection, std::get<PrincipalPtr>(decision)));
         }});
}

void Front::tokensChanged()
{
    authenticator_.changed();
    accounts_.tokensChanged(authenticator_.access());
    if (!authenticator_.isOpen())
        reader_->follow();
    endRevoked();
    feed_.widen(authenticator_.access());
    lobby_.tokensChanged();
}

void Front::endRevoked()
{
    cancellations_.revoke([this](const Principal& principal) { return !authenticator_.isValid(principal); });
}

} // namespace dsmsg::front
