// SPDX-License-Identifier: GPL-3.0-or-later
//
// Encodes a cluster's names for NATS. A subject consists of dot-separated parts, in which blanks are
// forbidden and `*` and `>` are wildcards; a header ends with its line. A recipient may hold all of these
// characters. So they are percent-encoded as in a URL (%2A), and everything else stays readable.
#pragma once

#include <optional>

#include <QByteArray>
#include <QString>

#include "core/base/Result.h"

namespace dsmsg::bridge {

/// The subjects of messages, such as "orders.{recipient}". Without {recipient} it is one subject, or a filter
/// with wildcards.
class NatsSubjects
{
public:
    explicit NatsSubjects(const QString& pattern);

    /// Checks that messages can be published to these subjects.
    Result<void> check() const;
    /// Checks that filter() is a valid filter for NATS.
    Result<void> checkFilter() const;
    /// The subject for a recipient. It is unique if the pattern has {recipient}.
    QByteArray subjectFor(const QString& recipient) const;
    /// The inverse of subjectFor(). Without {recipient} in the pattern, the whole subject is the recipient.
    /// None: the subject does not match the pattern.
    std::optional<QString> recipientOf(const QByteArray& subject) const;
    /// A filter with wildcards that selects at least all subjects of the pattern.
    QByteArray filter() const;
    /// Whether filter() selects this subject, or all that its wildcards stand for.
    bool selects(const QByteArray& subject) const;
    bool namesRecipients() const { return suffix_.has_value(); }

private:
    QByteArray prefix_;
    std::optional<QByteArray> suffix_; ///< behind the recipient; none: the pattern does not name it
};

/// Whether some subject matches both filters.
bool natsFiltersOverlap(const QByteArray& one, const QByteArray& other);

/// Any text as the value of a header, and back.
QByteArray natsHeaderValue(const QString& text);
QString textOfNatsHeader(const QByteArray& value);

} // namespace dsmsg::bridge
