// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/nats/NatsSubjects.h"

#include <algorithm>

#include <QByteArrayList>

namespace dsmsg::bridge {

namespace {

void addEncoded(QByteArray& text, char byte)
{
    text += '%';
    text += QByteArray(1, byte).toHex().toUpper();
}

bool isControl(char byte)
{
    return (byte >= 0 && byte < ' ') || byte == 0x7f;
}

/// Encodes a name for a subject. Dots stay as separators, unless they would leave an empty part. A leading $
/// or _ is encoded, so that no name leads to the subjects of NATS itself: $JS.API and _INBOX.
QByteArray inSubject(const QByteArray& name)
{
    QByteArray text;
    for (qsizetype i = 0; i < name.size(); ++i) {
        const char byte = name[i];
        const bool isFirst = i == 0;
        const bool isLast = i + 1 == name.size();
        const bool leavesNothing = byte == '.' && (isFirst || isLast || name[i - 1] == '.');
        if (isControl(byte) || leavesNothing || strchr(" %*>", byte) != nullptr ||
            (isFirst && (byte == '$' || byte == '_')))
            addEncoded(text, byte);
        else
            text += byte;
    }
    return text;
}

} // namespace

NatsSubjects::NatsSubjects(const QString& pattern)
{
    const QByteArray text = pattern.toUtf8();
    const QByteArray name = QByteArrayLiteral("{recipient}");
    const qsizetype place = text.indexOf(name);
    prefix_ = place < 0 ? text : text.left(place);
    if (place >= 0)
        suffix_ = text.mid(place + name.size());
}

Result<void> NatsSubjects::check() const
{
    const QByteArray subject = subjectFor(QStringLiteral("x"));
    const bool isWrong =
        std::ranges::any_of(subject, [](char byte) { return isControl(byte) || strchr(" *>{}", byte); }) ||
        subject.startsWith('.') || subject.endsWith('.') || subject.contains("..");
    if (!isWrong)
        return {};
    return Error{Error::Kind::Invalid,
                 "messages cannot be published to the subject \"" +
                     (prefix_ + (suffix_ ? "{recipient}" + *suffix_ : "")).toStdString() +
                     "\"; write one such as \"dsmsg.{recipient}\""};
}

Result<void> NatsSubjects::checkFilter() const
{
    const QByteArrayList parts = filter().split('.');
    const QByteArray text = prefix_ + suffix_.value_or(QByteArray());
    // Around {recipient} the pattern is compared as it stands, so a wildcard would select nothing.
    const bool hasWildcard =
        std::ranges::any_of((prefix_ + 'x' + suffix_.value_or(QByteArray())).split('.'),
                            [](const QByteArray& part) { return part == "*" || part == ">"; });
    const bool isWrong =
        std::ranges::any_of(text, [](char byte) { return isControl(byte) || byte == ' '; }) ||
        parts.contains("") || parts.first(parts.size() - 1).contains(">") || (suffix_ && hasWildcard);
    if (!isWrong)
        return {};
    return Error{Error::Kind::Invalid,
                 "subject selects no message; write one such as \"orders.{recipient}\", "
                 "or one with wildcards and without {recipient}, such as \"orders.*\""};
}

QByteArray NatsSubjects::subjectFor(const QString& recipient) const
{
    if (!suffix_)
        return prefix_;
    const QByteArray subject = prefix_ + inSubject(recipient.toUtf8()) + *suffix_;
    // The empty recipient may leave an empty part. No other recipient is written as a percent sign alone.
    return recipient.isEmpty() && subject.split('.').contains("") ? prefix_ + '%' + *suffix_ : subject;
}

std::optional<QString> NatsSubjects::recipientOf(const QByteArray& subject) const
{
    if (!suffix_ && !selects(subject))
        return std::nullopt;
    QByteArray name = subject;
    if (suffix_) {
        if (subject.size() <= prefix_.size() + suffix_->size() || !subject.startsWith(prefix_) ||
            !subject.endsWith(*suffix_))
            return std::nullopt;
        name = subject.mid(prefix_.size(), subject.size() - prefix_.size() - suffix_->size());
    }
    // Other programs may use the percent sign as they like.
    const QByteArray decoded = QByteArray::fromPercentEncoding(name);
    return QString::fromUtf8(inSubject(decoded) == name ? decoded : name);
}

QByteArray NatsSubjects::filter() const
{
    // A wildcard matches only whole parts of a subject, so the prefix is cut at its last dot.
    return suffix_ ? prefix_.left(prefix_.lastIndexOf('.') + 1) + '>' : prefix_;
}

bool NatsSubjects::selects(const QByteArray& subject) const
{
    const QByteArrayList wanted = filter().split('.');
    const QByteArrayList parts = subject.split('.');
    for (qsizetype i = 0; i < std::min(wanted.size(), parts.size()); ++i) {
        if (wanted[i] == ">")
            return true;
        if (wanted[i] == "*" ? parts[i] == ">" : wanted[i] != parts[i])
            return false;
    }
    return wanted.size() == parts.size();
}

bool natsFiltersOverlap(const QByteArray& one, const QByteArray& other)
{
    const QByteArrayList left = one.split('.');
    const QByteArrayList right = other.split('.');
    for (qsizetype i = 0; i < std::min(left.size(), right.size()); ++i) {
        if (left[i] == ">" || right[i] == ">")
            return true;
        if (left[i] != right[i] && left[i] != "*" && right[i] != "*")
            return false;
    }
    return left.size() == right.size();
}

QByteArray natsHeaderValue(const QString& text)
{
    const QByteArray value = text.toUtf8();
    QByteArray encoded;
    for (qsizetype i = 0; i < value.size(); ++i) {
        // NATS removes blanks at both ends.
        const bool isAtEnd = i == 0 || i + 1 == value.size();
        if (isControl(value[i]) || value[i] == '%' || (isAtEnd && value[i] == ' '))
            addEncoded(encoded, value[i]);
        else
            encoded += value[i];
    }
    // NATS 2.9 overlooks a header if its name stands in a value before it.
    return encoded.replace("Nats-Expected-", "Nats%2DExpected-").replace("Nats-Msg-Id", "Nats%2DMsg-Id");
}

QString textOfNatsHeader(const QByteArray& value)
{
    // Other programs may use the percent sign as they like.
    const QString decoded = QString::fromUtf8(QByteArray::fromPercentEncoding(value));
    return natsHeaderValue(decoded) == value ? decoded : QString::fromUtf8(value);
}

} // namespace dsmsg::bridge
