// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/publish/Publisher.h"

#include <QUuid>

#include "app/monitor/cluster/Identity.h"
#include "app/monitor/cluster/Requests.h"
#include "app/monitor/publish/CurlSend.h"

namespace dsmsg::monitor {

Publisher::Publisher(ClusterMonitor& cluster, PublishStore& store, QObject* parent)
    : QObject(parent)
    , cluster_(cluster)
    , store_(store)
    , worker_(new SendWorker)
{
    network_.setObjectName(QStringLiteral("publish"));
    worker_->moveToThread(&network_);
    connect(&network_, &QThread::finished, worker_, &QObject::deleteLater);
    connect(worker_, &SendWorker::done, this, &Publisher::finished);
    connect(worker_, &SendWorker::redirected, &cluster_, &ClusterMonitor::noteRedirect);
    network_.start();

    for (StateFile* file : {&history()->file(), &templates()->file()})
        connect(file, &StateFile::failed, this, &Publisher::fileProblemChanged);
    connect(&cluster_, &ClusterMonitor::changed, this, &Publisher::situationChanged);
    connect(cluster_.identity(), &Identity::changed, this, &Publisher::situationChanged);
    connect(&cluster_, &ClusterMonitor::changed, this, &Publisher::updateNode);
    connect(&cluster_, &ClusterMonitor::targetChanged, this, &Publisher::updateNode);
    quickForm_.setText(tr("Hello, number {{n}}"));
    for (MessageForm* form : {&form_, &quickForm_})
        form->setRecipient(QStringLiteral("greetings"));
    updateNode();
}

Publisher::~Publisher()
{
    network_.quit();
    network_.wait();
}

void Publisher::takeOver(Publisher& before)
{
    for (const auto& [mine, theirs] : {std::pair(&form_, &before.form_), {&quickForm_, &before.quickForm_}}) {
        mine->fromMap(theirs->toMap());
        mine->setTs(theirs->ts());
    }
    SendRecord brokenOff;
    brokenOff.result.outcome = client::SendOutcome::Unknown;
    brokenOff.cancelled = true;
    while (!before.underWay_.empty())
        before.finished(before.underWay_.begin()->first, brokenOff);
}

QList<QUrl> Publisher::nodes() const
{
    QList<QUrl> nodes = cluster_.urls();
    if (const NodeState* picked = cluster_.selected()) {
        nodes.removeAll(picked->url());
        nodes.prepend(picked->url());
    }
    return nodes;
}

const client::Access& Publisher::access() const
{
    return cluster_.requests().access();
}

void Publisher::updateNode()
{
    const QList<QUrl> all = nodes();
    const QUrl first = all.isEmpty() ? QUrl() : all.first();
    form_.setNode(first, access());
    quickForm_.setNode(first, access());
    history()->setCluster(cluster_.clusterId());
}

bool Publisher::canSend() const
{
    return cluster_.connected() && !cluster_.urls().isEmpty() && cluster_.identity()->sendRefusal().isEmpty();
}

QString Publisher::situation() const
{
    if (const QString refusal = cluster_.identity()->sendRefusal(); !refusal.isEmpty())
        return refusal;
    if (!canSend())
        return cluster_.stateText().isEmpty() ? tr("Not connected to a cluster.") : cluster_.stateText();
    if (cluster_.leader() != nullptr)
        return {};
    const QString why = cluster_.whyNoLeader();
    return (why.isEmpty() ? tr("There is no leader.") : why) + QLatin1Char(' ') +
           tr("A message sent now waits up to %1 s for a leader.").arg(SendWorker::patience.count() / 1000);
}

bool Publisher::send(MessageForm* form)
{
    auto draft = form->take();
    if (!draft || !canSend())
        return false;
    start(*draft, form->receipt());
    return true;
}

void Publisher::repeat(MessageForm* form)
{
    const QString id = form->receipt()->msgId();
    for (int row = 0; row < history()->count(); ++row)
        if (history()->entry(row).draft.msgId == id)
            return sendAgain(row, true, form);
}

void Publisher::sendAgain(int row, bool sameId, MessageForm* form)
{
    if (!canSend())
        return;
    client::Draft draft = history()->entry(row).draft;
    if (!sameId)
        draft.msgId.clear();
    start(draft, form->receipt());
}

void Publisher::edit(int row, MessageForm* form)
{
    form->show(history()->entry(row).draft);
}

QString Publisher::curlOf(int row) const
{
    const QList<QUrl> all = nodes();
    return all.isEmpty() ? QString() : curlSend(all.first(), history()->entry(row).draft, access());
}

void Publisher::start(client::Draft draft, Receipt* receipt)
{
    const auto id = draft.msgId.isEmpty() ? SendWorker::Id::Drawn : SendWorker::Id::Given;
    if (id == SendWorker::Id::Drawn)
        draft.msgId = QUuid::createUuid().toString(QUuid::WithoutBraces);
    const quint64 ticket = nextTicket_++;
    underWay_[ticket] = {receipt, draft, toSeconds(SystemClock().wall())};
    receipt->begin(draft.msgId);
    QMetaObject::invokeMethod(worker_,
                              [worker = worker_, ticket, nodes = nodes(), access = access(), draft, id] {
                                  worker->open(nodes, access);
                                  worker->send(ticket, draft, id);
                              });
    Q_EMIT underWayChanged();
}

void Publisher::finished(quint64 ticket, const SendRecord& record)
{
    const auto found = underWay_.find(ticket);
    if (found == underWay_.end())
        return;
    UnderWay mine = std::move(found->second);
    underWay_.erase(found);
    // A receipt shows the last send; an earlier one that ends later is in the history.
    if (mine.receipt && mine.receipt->state() == Receipt::Sending &&
        mine.receipt->msgId() == mine.draft.msgId)
        mine.receipt->take(record);
    history()->add({mine.sentTs, mine.draft, record, cluster_.clusterId()});
    Q_EMIT underWayChanged();
    Q_EMIT sent(record);
}

void Publisher::cancel()
{
    QMetaObject::invokeMethod(worker_, [worker = worker_] { worker->cancelAll(); });
}

} // namespace dsmsg::monitor
