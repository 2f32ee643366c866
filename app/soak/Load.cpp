// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/soak/Load.h"

#include <algorithm>

#include <QUuid>

namespace dsmsg::soak {

namespace {

constexpr double keptSeconds = 86400; ///< long after every node was read back

} // namespace

Load::Load(const Settings& settings)
    : run_(QUuid::createUuid().toString(QUuid::Id128).left(12))
    , generator_({.pace = {.perSecond = double(settings.perSecond), .duration = settings.duration},
                  .window = {.requests = int(settings.senders)}},
                 load::clientPool(settings.client, int(settings.senders), load::Spread::RoundRobin),
                 std::bind_front(&Load::draft, this), std::bind_front(&Load::finished, this))
{
}

void Load::start(std::function<void()> done)
{
    clock_.start();
    generator_.start(std::move(done));
}

Milliseconds Load::silence() const
{
    return underWay() == 0 ? Milliseconds(0) : Milliseconds(clock_.elapsed()) - lastAcknowledged_;
}

client::Draft Load::draft(quint64 index)
{
    client::Draft draft;
    draft.msgId = QStringLiteral("soak-%1-%2").arg(run_).arg(index);
    draft.sender = QStringLiteral("soak");
    draft.recipient = QStringLiteral("dsmsg.soak"); // not a real inbox
    draft.ttl = keptSeconds;
    draft.payload = QByteArray::number(qulonglong(index));
    sent_.push_back({draft.msgId});
    if (underWay() == 0)
        lastAcknowledged_ = Milliseconds(clock_.elapsed());
    return draft;
}

void Load::finished(quint64 index, const client::SendResult& result)
{
    Sent& sent = sent_[index];
    sent.outcome = result.outcome;
    if (!result.isStored())
        return;
    sent.seq = result.seq;
    sent.beforeMajority = !result.committed;
    const Milliseconds now(clock_.elapsed());
    longestSilence_ = std::max(longestSilence_, now - lastAcknowledged_);
    lastAcknowledged_ = now;
}

} // namespace dsmsg::soak
