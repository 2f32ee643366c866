// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/room/RoomText.h"

#include "app/cli/arguments/When.h"
#include "app/cli/calls/Members.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

namespace roomTextParts {

/// Empty for 0.
QString sizeAt(const QJsonObject& object, const char* key)
{
    const double bytes = numberAt(object, key);
    return bytes > 0 ? sizeInShort(bytes) : QString();
}

QString holderAt(const QJsonObject& account, const char* key)
{
    const QJsonObject holder = objectAt(account, key);
    const QString kind = textAt(holder, "kind").replace(u'_', u' ');
    if (kind == u"unclaimed") // the audit trail is read, and never consumed
        return textAt(account, "name") == u"dsmsg.audit" ? u"up to a week"_s : u"its first consumer"_s;
    if (kind == u"ttl")
        return u"its ttl"_s;
    return printable(filled("%1 %2", kind, textAt(holder, "name")).trimmed());
}

QStringList accountsTable(const QJsonArray& accounts)
{
    QList<QStringList> rows;
    for (const auto& listed : accounts) {
        const QJsonObject account = listed.toObject();
        const double oldest = numberAt(account, "oldest");
        rows.append({printable(account[u"name"].toString(u"(no right to read)"_s)),
                     grouped(quint64(integerAt(account, "messages"))), sizeAt(account, "bytes"),
                     oldest > 0 ? sinceNow(oldest) : QString(), holderAt(account, "held_by"),
                     sizeAt(account, "needed"), holderAt(account, "needed_by"), sizeAt(account, "removes"),
                     flagAt(account, "refused") ? u"refused"_s : QString()});
    }
    return filledColumns({{"account"},
                          {"messages", true},
                          {"size", true},
                          {"oldest", true},
                          {"kept for"},
                          {"needed", true},
                          {"most by"},
                          {"would lose", true},
                          {"senders"}},
                         rows);
}

} // namespace roomTextParts

QString sizeInShort(double bytes)
{
    constexpr QStringView units = u"KMGT";
    qsizetype power = 0;
    for (; bytes >= 1024 && power < units.size(); ++power)
        bytes /= 1024;
    return power == 0 ? filled("%1 B", bytes)
                      : filled("%1 %2iB", QString::number(bytes, 'f', 1), QString(units[power - 1]));
}

QString roomInShort(const QJsonObject& report)
{
    const double room = numberAt(report, "room");
    const double used = numberAt(report, "used");
    QString line = room > 0 ? filled("room: %1 of %2 used (%3)", sizeInShort(used), sizeInShort(room),
                                     QString(QString::number(qRound64(100 * used / room)) + " %"_L1))
                            : filled("room: none (dsmsg room SIZE sets one); %1 used", sizeInShort(used));
    if (const double ids = numberAt(report, "ids"); ids > 0)
        line += filled(", %1 of that by the ids of removed messages", sizeInShort(ids));
    if (!flagAt(report, "counted"))
        line += "; the leader is still counting, so all numbers are too low"_L1;
    return line;
}

QString roomInWords(const QJsonObject& report)
{
    QStringList lines{roomInShort(report)};
    const QJsonArray largest = arrayAt(report, "largest");
    if (!largest.isEmpty())
        lines << roomTextParts::accountsTable(largest);
    if (const qint64 more = integerAt(report, "accounts") - largest.size(); more > 0)
        lines << filled("and %1 more", grouped(quint64(more)));
    const bool isPreview = report.contains(u"removes");
    if (const double removes = numberAt(report, "removes"); isPreview)
        lines << (removes > 0 ? filled("this room removes about %1 of history now", sizeInShort(removes))
                              : u"this room removes nothing now"_s);
    const char* verb = isPreview ? "would be" : "are";
    if (const qint64 refused = integerAt(report, "refused_accounts"); refused > 0)
        lines << filled("the senders of %1 %2 %3 refused", grouped(quint64(refused)),
                        refused == 1 ? "account" : "accounts", verb);
    if (flagAt(report, "refuses_new"))
        lines << filled("the senders to new recipients %1 refused, too", verb);
    return lines.join(u'\n');
}

} // namespace dsmsg::cli
