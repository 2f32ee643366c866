// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/Stranger.h"

#include <algorithm>
#include <utility>

namespace dsmsg::sim {

Stranger::Stranger(Lab& lab, int nodes, const TokenKeeper& keeper, Client::Call call)
    : lab_(lab)
    , nodes_(nodes)
    , keeper_(keeper)
    , call_(std::move(call))
    , random_(lab.dice())
    , pace_(random_.between(30000, 300000))
{
}

void Stranger::start()
{
    lab_.events.after(Duration(random_.between(1, 2 * pace_.count())), [this] {
        if (finished_)
            return;
        if (random_.chance(1, 2))
            tryCredential();
        else if (random_.chance(1, 2))
            reuseId();
        else
            sendTwins();
        start();
    });
}

/// A valid message with an id and a recipient of its own.
Request Stranger::compose()
{
    Request request;
    replica::Draft& message = request.message;
    message.msgId = text("s-", ++composed_);
    message.sender = messaging::unnamedSender;
    message.recipient = text("other", composed_);
    message.payload = "1";
    message.ts = trueTime(lab_.events.now());
    request.credential = TokenKeeper::credentialOf(TokenKeeper::firstName);
    request.forward = true;
    if (random_.chance(1, 3))
        request.ack = random_.chance(1, 2) ? replica::AckLevel::All : replica::AckLevel::Quorum;
    return request;
}

void Stranger::tryCredential()
{
    Request request = compose();
    // One of the newest narrow tokens, which may be revoked, or the next, which is not known yet.
    const std::uint64_t number =
        keeper_.narrow() - random_.below(std::min<std::uint64_t>(keeper_.narrow(), 4) + 1);
    request.credential = random_.chance(1, 4) ? messaging::Credential{}
                                              : TokenKeeper::credentialOf(TokenKeeper::narrowName(number));
    if (random_.chance(2, 3))
        request.message.recipient = TokenKeeper::recipientOf(number);
    if (random_.chance(1, 8))
        request.message.sender = "client1";
    lab_.judge.submit(request.message.msgId);
    send(request);
}

/// Sends a message under a used id. It picks a committed one, so that no regular client loses its own id.
void Stranger::reuseId()
{
    const CommittedLog& committed = lab_.judge.committed();
    const std::uint64_t last = committed.lastSeq().value;
    if (last == 0)
        return;
    const Seq seq(random_.chance(1, 3) ? last : 1 + random_.below(last));
    if (committed.idAt(seq).starts_with(messaging::mqttIdSpace))
        return; // that id belongs to another id space
    if (lab_.judge.tokenHistory().hasTokens() && lab_.judge.removals().removedBy(seq, committed.last()))
        lab_.coverage.seen(Kind::IdOfRemovedReused);
    Request request = compose();
    request.message.msgId = committed.idAt(seq);
    send(request);
}

/// Two messages with one id are in flight at the same time.
void Stranger::sendTwins()
{
    const Request one = compose();
    Request other = compose();
    other.message.msgId = one.message.msgId;
    lab_.judge.submit(one.message.msgId);
    send(one);
    send(other);
}

void Stranger::send(const Request& request)
{
    call_(static_cast<int>(random_.below(static_cast<std::uint64_t>(nodes_))), request, [](const Reply&) {});
}

} // namespace dsmsg::sim
