// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/Receipt.h"

#include <QJsonObject>

#include "app/cli/calls/Members.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

using client::SendOutcome;
using client::SendResult;

namespace {

const char* word(SendOutcome outcome)
{
    switch (outcome) {
    case SendOutcome::Acknowledged:
        return "acknowledged";
    case SendOutcome::Committed:
        return "committed";
    case SendOutcome::Rejected:
        return "rejected";
    case SendOutcome::Unknown:
        return "unknown";
    case SendOutcome::Refused:
        return "refused";
    }
    return "";
}

} // namespace

ExitCode exitCodeOf(const SendResult& result)
{
    switch (result.outcome) {
    case SendOutcome::Acknowledged:
        return ExitCode::Ok;
    case SendOutcome::Committed:
        return ExitCode::BelowQuorum;
    case SendOutcome::Refused:
        return ExitCode::Refused;
    case SendOutcome::Rejected:
        return ExitCode::Unreachable;
    case SendOutcome::Unknown:
        return ExitCode::Undecided;
    }
    return ExitCode::Undecided;
}

QString receiptInWords(const SendResult& result, const QString& recipient)
{
    QString words = filled("seq %1", result.seq);
    // For a duplicate the first copy counts, and that may have had another recipient.
    if (result.alreadyOpen)
        words += u", an open job of this name; nothing new is stored"_s;
    else if (result.duplicate)
        words += result.differs
                     ? u", another message was stored before under this id; this one is not stored"_s
                     : u", stored before under this id"_s;
    else
        words += filled(", to %1", printable(recipient));
    if (result.expired)
        words += u", and removed since"_s;
    else if (result.receipt && !result.differs)
        words +=
            filled(", on disk at %1 (term %2, index %3)", printable(result.receipt->durableOn.join(", "_L1)),
                   result.receipt->term, result.receipt->index);
    if (result.outcome == SendOutcome::Acknowledged && !result.committed)
        words += u", acknowledged by the leader alone"_s;
    return words + filled(", id %1", printable(result.msgId));
}

QString failureInWords(const SendResult& result, const QString& recipient)
{
    const QString reason = printable(result.reason);
    switch (result.outcome) {
    case SendOutcome::Acknowledged:
        break;
    case SendOutcome::Committed:
        return filled("stored on a majority, but on fewer nodes than asked for: %1",
                      receiptInWords(result, recipient));
    case SendOutcome::Refused:
        return filled(result.code == Code::NoRoom ? "refused for now: %1" : "refused, not stored: %1",
                      reason);
    case SendOutcome::Rejected:
        return filled("not stored after %1: %2", attemptsInWords(quint64(result.attempts)), reason);
    case SendOutcome::Unknown:
        return filled("undecided after %1, the message may be stored: %2. Safe to repeat with --id %3",
                      attemptsInWords(quint64(result.attempts)), reason, printable(result.msgId));
    }
    return {};
}

QByteArray resultJson(const SendResult& result)
{
    if (result.outcome == SendOutcome::Acknowledged)
        return QByteArray(result.body).trimmed().replace('\n', ' ');
    QJsonObject object = objectWith({{"status", u"error"_s},
                                     {"outcome", QLatin1String(word(result.outcome))},
                                     {"msg_id", result.msgId},
                                     {"reason", result.reason},
                                     {"attempts", result.attempts}});
    if (result.code != Code::None)
        put(object, "code", QString::fromUtf8(nameOf(result.code)));
    if (result.seq > 0)
        put(object, "seq", double(result.seq));
    return compact(object);
}

} // namespace dsmsg::cli
