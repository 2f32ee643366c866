// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/Incoming.h"

#include <algorithm>

#include "app/bridge/HeaderBounds.h"

namespace dsmsg::bridge {

namespace {

/// Why the draft must be set aside although the cluster would not reject it as invalid: the cluster would
/// broadcast it, or report a missing right. Empty: the draft may be sent.
QString flawOf(const client::Draft& draft)
{
    if (draft.recipient.isEmpty())
        return QStringLiteral("it has no recipient; a message to everybody has the recipient \"all\"");
    if (draft.recipient == QLatin1String("dsmsg.audit"))
        return QStringLiteral("nobody may send to dsmsg.audit; give it another recipient");
    return {};
}

QString obstacleOf(const client::SendResult& result, const client::Draft& draft)
{
    QString obstacle = QStringLiteral("the cluster: ") + result.reason;
    if (result.status != 413)
        return obstacle;
    return obstacle +
           QStringLiteral(". A proxy refuses the next message, whose payload has %1 bytes. Raise the "
                          "proxy's limit, or remove the message")
               .arg(draft.payload.size());
}

} // namespace

Result<void> Incoming::begin()
{
    if (auto checked = checkedFor_ == clusterId_ ? Result<void>() : checkClaim(*source_); !checked)
        return checked;
    checkedFor_ = clusterId_;
    if (auto opened = source_->open(clusterId_); !opened)
        return opened;
    if (auto looked = look(); !looked)
        return looked;
    auto batch = source_->next();
    if (!batch)
        return batch.error();
    reportLosses(*source_);
    if (batch->items.isEmpty()) {
        moved();
        workIn(batch->pause);
        return {};
    }
    items_ = std::move(batch->items);
    for (Source::Item& item : items_) {
        item.draft.ack = client::Ack::Quorum;
        if (item.flaw.isEmpty())
            item.flaw = flawOf(item.draft);
        if (item.mayOmitHeaders && fitHeaders(item.draft.headers))
            hasOmittedHeaders(item.draft.msgId,
                              QStringLiteral("a message has at most 256 headers of 64 KiB together, with "
                                             "names of 1 to 256 bytes. The header %1 counts the others")
                                  .arg(QLatin1String(omittedHeadersName)));
    }
    sendOn();
    return {};
}

void Incoming::leave()
{
    checkedFor_.reset();
    source_->close();
    reportLosses(*source_);
}

Result<void> Incoming::look()
{
    if (auto renewed = renewClaimIfDue(*source_); !renewed)
        return renewed;
    if (!isTimeToLook())
        return {};
    const auto counts = source_->look();
    if (!counts)
        return counts.error();
    report_.stands(counts->waiting);
    report_.keeps(counts->setAside);
    return {};
}

void Incoming::sendOn()
{
    while (refusals_.size() < items_.size() && !items_[refusals_.size()].flaw.isEmpty())
        refusals_ << items_[refusals_.size()].flaw;
    if (refusals_.size() == items_.size())
        return settle({});
    const auto hasHeaders = [](const Source::Item& item) { return !item.draft.headers.isEmpty(); };
    if (headerSupport_.needsCheck() && std::ranges::any_of(items_, hasHeaders)) {
        return headerSupport_.check([this](const Result<void>& checked) {
            checked ? sendOn() : settle(QString::fromStdString("the cluster: " + checked.error().text));
        });
    }
    QList<client::Draft> drafts = nextDrafts();
    if (drafts.isEmpty())
        return settle(QStringLiteral("the cluster: ") + headerSupport_.obstacle());
    client_.sendBatch(std::move(drafts), [this](const QList<client::SendResult>& results) { take(results); });
}

/// The next batch. It ends at a message that the cluster may reject alone, or later ones would overtake that
/// message. Empty: the next message must wait until the cluster keeps headers.
QList<client::Draft> Incoming::nextDrafts()
{
    QList<client::Draft> drafts;
    for (qsizetype i = refusals_.size(); i < items_.size() && items_[i].flaw.isEmpty(); ++i) {
        client::Draft& draft = items_[i].draft;
        if (!draft.headers.isEmpty() && !headerSupport_.obstacle().isEmpty()) {
            if (!items_[i].mayOmitHeaders)
                break;
            draft.headers.clear();
            hasOmittedHeaders(draft.msgId, headerSupport_.obstacle());
        }
        drafts << draft;
        if (waitsForRoom_ || !rights_.maySendAs(draft.sender) ||
            (!draft.headers.isEmpty() && !headerSupport_.isProven()))
            break;
    }
    return drafts;
}

void Incoming::take(const QList<client::SendResult>& results)
{
    for (const client::SendResult& result : results) {
        const Source::Item& item = items_[refusals_.size()];
        if (!item.draft.headers.isEmpty()) {
            if (result.isStored())
                headerSupport_.noteStored();
            else if (item.mayOmitHeaders && headerSupport_.noteRejection(result))
                break;
        }
        waitsForRoom_ = result.code == Code::NoRoom || (waitsForRoom_ && !result.isStored());
        // The outcome Committed does not say whether another message already had the id.
        const bool isAcknowledged = result.outcome == client::SendOutcome::Acknowledged;
        if ((isAcknowledged && result.differs) || result.isConflict()) {
            refusals_ << QStringLiteral(
                "the id belongs to another message of the cluster: every message needs its own");
        } else if (isAcknowledged) {
            refusals_ << QString();
            stored_ += result.duplicate ? 0 : 1;
        } else if (result.outcome == client::SendOutcome::Refused && result.messageAtFault) {
            refusals_ << result.reason;
        } else {
            if (result.code == Code::NoRoom)
                source_->passOver(item.draft.recipient);
            return settle(obstacleOf(result, item.draft));
        }
    }
    sendOn();
}

/// Settles the items before the obstacle, if there is one. The other items are read and sent again.
void Incoming::settle(const QString& obstacle)
{
    const QList<Source::Item> items = std::exchange(items_, {});
    const QStringList refusals = std::exchange(refusals_, {});
    report_.moved(std::exchange(stored_, 0));
    if (const auto settled = refusals.isEmpty() ? Result<void>() : source_->settle(refusals); !settled)
        return beginAnew(settled.error());
    for (qsizetype i = 0; i < refusals.size(); ++i) {
        if (!refusals[i].isEmpty())
            hasSetAside(items[i].draft.msgId, refusals[i]);
    }
    if (!obstacle.isEmpty())
        return beginAnew({Error::Kind::Busy, obstacle.toStdString()});
    moved();
    workIn(Milliseconds(0));
}

} // namespace dsmsg::bridge

#include "moc_Incoming.cpp"
