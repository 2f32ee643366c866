// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/Outgoing.h"

#include <algorithm>

#include <QLoggingCategory>

namespace dsmsg::bridge {

Q_DECLARE_LOGGING_CATEGORY(lcBridge)

namespace {

/// The page size grows again while the target stores a page within this time.
constexpr Milliseconds quickStore{3000};
constexpr Milliseconds betweenPlacings{200};
constexpr Milliseconds wait{5'000}; ///< for new messages, in one request

/// Adds the id space to each id, because tables, streams and their consumers identify a message by one id.
QList<client::Message> withUniqueIds(QList<client::Message> messages)
{
    for (client::Message& message : messages)
        message.msgId = message.uniqueId();
    return messages;
}

} // namespace

Result<void> Outgoing::begin()
{
    const std::string lack = rights_.whyNotReadAll(settings_.filter);
    if (settings_.recipient.isEmpty() && !settings_.onlyReadable && !lack.empty())
        return Error{Error::Kind::Invalid,
                     "the cluster: " + lack +
                         ". The bridge would skip messages. Give the token that right, or set recipient, or "
                         "only-readable = true"};
    if (auto checked = checkClaim(*target_); !checked)
        return checked;
    checkedFor_ = clusterId_;
    const auto position = target_->open();
    if (!position)
        return position.error();
    position_ = position->value_or(Position());
    if (!*position)
        copiesUntil_ = toSeconds(SystemClock().wall());
    if (auto looked = look(); !looked)
        return looked;
    readFrom(position_, {});
    return {};
}

void Outgoing::leave()
{
    ++asked_;
    target_->close();
    reportLosses(*target_);
}

void Outgoing::readFrom(const Position& from, Reading reading)
{
    client::MessagesQuery query;
    query.after = from.seq;
    query.clusterId = from.clusterId;
    query.limit = pageSize_;
    query.recipient = settings_.recipient;
    if (settings_.filter)
        query.filter = QString::fromStdString(settings_.filter->text());
    query.sender = settings_.sender;
    query.advances = true; // else unwanted messages would count as lag, and retention would wait for them
    query.isComplete = !settings_.onlyReadable; // the token may change after begin()
    query.wait = reading.waits ? wait : Milliseconds(0);
    client_.messages(query, [this, reading, number = ++asked_](const Result<client::Page>& page) {
        if (number == asked_)
            page ? take(*page, reading) : beginAnew({page.error().kind, "the cluster: " + page.error().text});
    });
}

void Outgoing::take(const client::Page& page, Reading reading)
{
    // False if the cluster or the position has changed since begin(), or a proxy hides the cluster's id.
    const bool isPlaced = page.clusterId == checkedFor_ && lastSharedSeq(position_.clusterId, page.clusterId);
    if (page.renumberedAfter && !isPlaced) {
        clusterId_ = page.clusterId;
        leave();
        return workIn(betweenPlacings);
    }
    // A loss is reported before the position moves past it, so that a crash cannot hide it.
    if (const auto loss = page.gap ? lossIn(*page.gap) : std::nullopt)
        return hasLost(*loss, [this, page, reading, number = asked_] {
            if (number == asked_)
                take(page, reading);
        });
    if (page.renumberedAfter)
        qCWarning(
            lcBridge,
            "%s: the position belongs to another cluster, for example after a restore. The bridge continues "
            "after message %llu.",
            name().c_str(), *page.renumberedAfter);
    report_.confirm(page.renumberedAfter.value_or(position_.seq));
    const Position next{page.clusterId, page.nextAfter.value_or(position_.seq)};
    const bool isNew = next != position_;
    const bool hasReachedEnd = !isNew || (page.messages.isEmpty() && reading.waits);
    if (hasReachedEnd || (!isAtEnd_.hasExpired() && quint32(page.messages.size()) < pageSize_))
        isAtEnd_.setRemainingTime(wait + quickStore);
    // Prefetches the next page while the target stores this one.
    readFrom(next, {.waits = true});
    const QDeadlineTimer quick(quickStore);
    const auto stored = isNew ? store(withUniqueIds(page.messages), next, quick) : Result<void>();
    // Shrinks the pages, or a slow target or network would miss the deadline with the same page for ever.
    if (quick.hasExpired())
        pageSize_ = std::max(quint32(page.messages.size()) / (stored ? 1 : 8), 1U);
    else if (stored && isNew)
        pageSize_ = std::min(2 * pageSize_, pageSizeMax);
    if (!stored)
        return beginAnew(stored.error());
    if (position_ != next)
        readFrom(position_, {});
    else if (hasReachedEnd ||
             (!page.messages.isEmpty() && page.messages.constLast().correctedTs >= copiesUntil_))
        copiesUntil_.reset();
    if (auto looked = look(); !looked)
        return beginAnew(looked.error());
    moved();
}

/// The loss to report for a gap, if any. With a filter, a node cannot tell whether the removed messages
/// matched. They did not if the bridge had caught up, or is `needed`: retention then keeps those that match.
std::optional<Loss> Outgoing::lossIn(const client::MessageGap& gap)
{
    const quint64 known = gap.after == lastGap_.after ? lastGap_.removed : 0;
    if (gap.removed <= known)
        return std::nullopt;
    lastGap_ = gap;
    if (copiesUntil_ || (gap.filtered && (settings_.needed || !isAtEnd_.hasExpired()))) {
        if (isAtEnd_.hasExpired())
            qCWarning(lcBridge, "%s: %s", name().c_str(), qPrintable(gap.text));
        return std::nullopt;
    }
    QString text = QStringLiteral("between the messages %1 and %2, %3 removed before the bridge read them")
                       .arg(QString::number(gap.after), QString::number(gap.firstKept),
                            gap.removed == 1 ? QStringLiteral("1 message was")
                                             : QStringLiteral("%1 messages were").arg(gap.removed));
    if (gap.filtered)
        text += QLatin1String(", and it is unknown how many of them it would have selected");
    if (!settings_.needed)
        text += QLatin1String(". Without needed = false, the cluster keeps them for the bridge");
    return Loss{gap.removed - known, text};
}

Result<void> Outgoing::look()
{
    if (auto renewed = renewClaimIfDue(*target_); !renewed)
        return renewed;
    if (!isTimeToLook())
        return {};
    const auto setAside = target_->look();
    reportLosses(*target_);
    if (!setAside)
        return setAside.error();
    report_.keeps(*setAside);
    return {};
}

/// Stores the messages, and halves a batch that the target refuses. After the deadline the remaining messages
/// wait for the next page, so that reports are not held up.
Result<void> Outgoing::store(const QList<client::Message>& messages, const Position& next,
                             QDeadlineTimer time)
{
    const auto stored = target_->store(messages, next);
    if (stored) {
        report_.moved(messages.size());
        reportOmittedHeaders(messages);
    } else if (stored.error().kind != Error::Kind::Refused || messages.isEmpty()) {
        return stored;
    } else if (messages.size() > 1) {
        const qsizetype half = messages.size() / 2;
        const auto first = store(messages.first(half), {next.clusterId, messages[half - 1].seq}, time);
        return first && !time.hasExpired() ? store(messages.sliced(half), next, time) : first;
    } else if (settings_.waitsIfRefused) {
        return Error{Error::Kind::Invalid,
                     "message " + std::to_string(messages.first().seq) +
                         " is refused, and holds up the later ones: " + stored.error().text};
    } else {
        const QString reason = QString::fromStdString(stored.error().text);
        if (auto noted = target_->setAside(messages.first(), reason, next); !noted)
            return noted;
        hasSetAside(messages.first().msgId, reason);
    }
    position_ = next;
    report_.stands(position_.seq);
    return {};
}

void Outgoing::reportOmittedHeaders(const QList<client::Message>& messages)
{
    const auto first =
        std::ranges::find_if(messages, [](const client::Message& one) { return !one.headers.isEmpty(); });
    if (const QString why = first == messages.end() ? QString() : target_->whyOmitsHeaders(); !why.isEmpty())
        hasOmittedHeaders(first->msgId, why);
}

} // namespace dsmsg::bridge

#include "moc_Outgoing.cpp"
