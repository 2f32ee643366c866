// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/Outgoing.h"

#include <algorithm>

#include <QLoggingCategory>

namespace dsmsg::bridge {

Q_DECLARE_LOGGING_CATEGORY(lcBridge)

namespace {

/// Pages grow again while the target takes less than this for one.
constexpr Milliseconds quickStore{3000};
constexpr Milliseconds wait{5'000}; ///< for new messages, in one request

/// Tables, streams and their consumers identify a message by one id, so it must include the id space.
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
        return Error{Error::Kind::Invalid, "the cluster: " + lack +
                                               ". The bridge would pass over messages. Give the token that "
                                               "right, or set recipient, or only-readable = true"};
    const auto position = target_->open();
    if (!position)
        return position.error();
    position_ = position->value_or(Position());
    if (auto looked = look(); !looked)
        return looked;
    readFrom(position_, {});
    return {};
}

void Outgoing::leave()
{
    ++asked_;
    target_->close();
}

void Outgoing::readFrom(const Position& from, Reading reading)
{
    client::MessagesQuery query;
    query.linearizable = reading.isLinearizable;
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
    if (page.gap)
        qCWarning(lcBridge, "%s: %s", name().c_str(), qPrintable(page.gap->text));
    // Two clusters' bridges share this position. Going on would repeat all messages whenever they alternate.
    if (page.renumberedAfter == 0U && page.clusterId == storedFor_)
        return beginAnew({Error::Kind::Invalid,
                          "a bridge of another cluster has overwritten the position. Give "
                          "one of the two another name"});
    if (page.renumberedAfter)
        qCWarning(
            lcBridge,
            "%s: the position is of another cluster, as after a restore from a backup. The bridge goes on after message %llu.",
            name().c_str(), *page.renumberedAfter);
    report_.confirm(page.renumberedAfter.value_or(position_.seq));
    const Position next{page.clusterId, page.nextAfter.value_or(position_.seq)};
    const bool isNew = next != position_;
    // Prefetches the next page while the target stores this one.
    readFrom(next, {.isLinearizable = !isNew, .waits = isNew || reading.isLinearizable});
    const QDeadlineTimer quick(quickStore);
    const auto stored = isNew ? store(withUniqueIds(page.messages), next, quick) : Result<void>();
    // Otherwise a slow target or network would miss the deadline with the same page for ever.
    if (quick.hasExpired())
        pageSize_ = std::max(quint32(page.messages.size()) / (stored ? 1 : 8), 1U);
    else if (stored && isNew)
        pageSize_ = std::min(2 * pageSize_, pageSizeMax);
    if (!stored)
        return beginAnew(stored.error());
    if (position_ != next)
        readFrom(position_, {});
    if (auto looked = look(); !looked)
        return beginAnew(looked.error());
    if (isNew || reading.isLinearizable)
        moved();
}

Result<void> Outgoing::look()
{
    if (!isTimeToLook())
        return {};
    const auto setAside = target_->look();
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
    storedFor_ = next.clusterId;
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
