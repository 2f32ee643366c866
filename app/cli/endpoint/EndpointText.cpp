// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/endpoint/EndpointText.h"

#include <QUrl>

#include "app/cli/arguments/When.h"
#include "app/cli/calls/Members.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/JsonTable.h"
#include "app/cli/output/Texts.h"
#include "core/client/Types.h"

namespace dsmsg::cli::endpointParts {

namespace {

/// Formats a duration, or a list of durations.
QString durationCell(const QJsonObject& entry, const char* key)
{
    QStringList lengths;
    for (const QString& seconds : field(entry, key).split(u',', Qt::SkipEmptyParts))
        lengths.append(durationInShort(seconds.toDouble()));
    return lengths.join(u',');
}

QString deadlineCell(const QJsonObject& entry, const char* key)
{
    return numberAt(entry, key) > 0 ? durationCell(entry, key) : u"never"_s;
}

QString rateCell(const QJsonObject& entry, const char* key)
{
    return numberAt(entry, key) > 0 ? filled("%1/%2", field(entry, key), durationCell(entry, "rate_period"))
                                    : QString();
}

QString urlCell(const QJsonObject& entry, const char* key)
{
    return QUrl(textAt(entry, key)).toDisplayString(QUrl::FullyEncoded); // without its password
}

QString totalCell(const QJsonObject& entry, const char* key)
{
    return field(objectAt(entry, "totals"), key);
}

QString waitingCell(const QJsonObject& entry, const char* /*key*/)
{
    qint64 count = 0;
    for (const char* state : {"ready", "leased", "delayed", "blocked"})
        count += integerAt(entry, state);
    return QString::number(count);
}

/// The event's id with its id space, as `attempts` and `replay` take it.
QString idCell(const QJsonObject& attempt, const char* key)
{
    client::Message event;
    event.msgId = textAt(attempt, key);
    event.idSpace = textAt(attempt, "id_space");
    return event.uniqueId();
}

QString tookCell(const QJsonObject& attempt, const char* key)
{
    const double leased = numberAt(attempt, "ended") - numberAt(attempt, "began");
    return filled("%1 ms",
                  qRound64(objectAt(attempt, "answer").value(QLatin1String(key)).toDouble(leased) * 1000));
}

QString statusCell(const QJsonObject& attempt, const char* key)
{
    const qint64 status = integerAt(objectAt(attempt, "answer"), key);
    return status > 0 ? QString::number(status) : u"none"_s;
}

/// The receiver's text, or else why the attempt failed.
QString answerCell(const QJsonObject& attempt, const char* key)
{
    const QString body = textAt(objectAt(attempt, "answer"), key).simplified();
    return body.isEmpty() ? textAt(attempt, "reason") : body;
}

QString answerStartCell(const QJsonObject& attempt, const char* key)
{
    constexpr qsizetype charactersMax = 100;
    return shortened(answerCell(attempt, key), charactersMax);
}

/// What an administrator has set, and the endpoint's customer cannot lift.
QString imposedCell(const QJsonObject& entry, const char* key)
{
    QStringList imposed;
    if (flagAt(entry, key))
        imposed.append(QStringLiteral("the pause"));
    if (numberAt(entry, "max_rate") > 0)
        imposed.append(
            filled("rate at most %1/%2", field(entry, "max_rate"), durationCell(entry, "max_rate_period")));
    if (numberAt(entry, "max_concurrency") > 0)
        imposed.append(filled("concurrency at most %1", field(entry, "max_concurrency")));
    return imposed.join(QLatin1String(", "));
}

} // namespace

QString endpointInWords(const QJsonObject& endpoint)
{
    static constexpr ListColumn rows[] = {
        {"endpoint", "name"},
        {"description", "description"},
        {"url", "url", urlCell},
        {"filters", "filters"},
        {"state", "state"},
        {"disabled", "disabled"},
        {"failing since", "failing_since", timeCell},
        {"waits until", "throttled_until", timeCell},
        {"last attempt", "last_attempt", timeCell},
        {"last status", "last_status"},
        {"last success", "last_success", timeCell},
        {"ready", "ready"},
        {"in flight", "leased"},
        {"delayed", "delayed"},
        {"blocked", "blocked"},
        {"dead", "dead"},
        {"done", "done", totalCell},
        {"dropped", "dropped", totalCell},
        {"sign", "sign"},
        {"overlap ends", "overlap_ends", timeCell},
        {"headers", "header_names"},
        {"pass headers", "pass_headers"},
        {"rate", "rate", rateCell},
        {"concurrency", "concurrency"},
        {"imposed", "held", imposedCell},
        {"attempts", "attempts"},
        {"backoff", "backoff", durationCell},
        {"on dead", "on_dead"},
        {"keep done", "keep_done", durationCell},
        {"disable after", "disable_after", deadlineCell},
        {"queue", "queue"},
        {"owner", "owner"},
        {"created", "created", timeCell},
    };
    return jsonFields(endpoint, rows);
}

QString endpointTable(const QJsonArray& endpoints)
{
    static constexpr ListColumn columns[] = {
        {"endpoint", "name"},    {"state", "state"},          {"waiting", "", waitingCell},
        {"dead", "dead"},        {"done", "done", totalCell}, {"last status", "last_status"},
        {"url", "url", urlCell},
    };
    return jsonTable(endpoints, columns);
}

QString attemptInWords(const QJsonObject& attempt)
{
    static constexpr ListColumn rows[] = {
        {"outcome", "outcome"},
        {"status", "status", statusCell},
        {"duration", "duration", tookCell},
        {"answer", "body", answerCell},
    };
    return jsonFields(attempt, rows);
}

QString attemptTable(const QJsonArray& attempts)
{
    static constexpr ListColumn columns[] = {
        {"time", "began", timeCell},
        {"seq", "seq"},
        {"id", "msg_id", idCell},
        {"topic", "topic"},
        {"now", "state"},
        {"attempt", "attempt"},
        {"duration", "duration", tookCell},
        {"status", "status", statusCell},
        {"answer", "body", answerStartCell},
    };
    return jsonTable(attempts, columns);
}

} // namespace dsmsg::cli::endpointParts
