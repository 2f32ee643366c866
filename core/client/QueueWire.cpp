// SPDX-License-Identifier: MIT
#include "core/client/QueueWire.h"

#include <algorithm>

#include <QCoreApplication>
#include <QDebug>
#include <QSysInfo>

#include "core/base/NewUuid.h"
#include "core/client/DraftBody.h"
#include "core/client/MessageJson.h"

namespace dsmsg::client {

namespace {

constexpr qsizetype reasonBytesMax = 4096;  ///< what a node keeps
constexpr qsizetype reasonHeadBytes = 1024; ///< kept of a longer reason's start; its end fills the rest
constexpr qsizetype workerHostMax = 48;     ///< characters; the cluster keeps 64 of a worker's name

/// Leaves out the middle of a long reason, as a node does. A node refuses a request that is too large,
/// and one with half of a surrogate pair, which the conversion to UTF-8 replaces.
QString keptOf(const QString& reason)
{
    const QByteArray text = reason.toUtf8();
    if (text.size() <= reasonBytesMax)
        return QString::fromUtf8(text);
    const QByteArray gap = "\n...\n";
    const auto characterFrom = [&text](qsizetype at) {
        while ((text[at] & 0xC0) == 0x80)
            ++at;
        return at;
    };
    const QByteArray head = text.first(characterFrom(reasonHeadBytes)) + gap;
    return QString::fromUtf8(head + text.sliced(characterFrom(text.size() - reasonBytesMax + head.size())));
}

QByteArray waitSeconds(Milliseconds time)
{
    return QByteArray::number(double(time.count()) / 1000, 'f', 3);
}

const char* wordOf(QueueResult::Do what)
{
    switch (what) {
    case QueueResult::Do::Done:
        return "done";
    case QueueResult::Do::Return:
        return "return";
    case QueueResult::Do::Retry:
        return "retry";
    case QueueResult::Do::Dead:
        return "dead";
    }
    return "";
}

Milliseconds expiryOf(const JsonObject& object)
{
    return Milliseconds(qint64(numberOf(object["expires_in"]).value_or(0) * 1000));
}

/// False: `object` is not a leased message.
bool readTaken(const JsonObject& object, JobsAnswer::Taken& taken)
{
    const auto attempt = counterOf(object["attempt"]);
    taken.job.lease = textOf(object["lease"]);
    taken.job.attempt = quint32(attempt.value_or(0));
    taken.expiresIn = expiryOf(object);
    if (const auto left = numberOf(object["time_left"]))
        taken.timeLeft = Milliseconds(qint64(*left * 1000));
    if (const JsonValue predecessors = object["predecessors"]; !predecessors.missing()) {
        taken.job.predecessors = relatedJobsOf(predecessors);
        taken.job.morePredecessors = isTrue(object["more_predecessors"]);
    }
    return attempt && !taken.job.lease.isEmpty() && readMessage(object, taken.job.message);
}

/// False: `object` is not an element of `results`.
bool readCounted(const JsonObject& object, JobsAnswer::Counted& counted)
{
    using State = QueueOutcome::State;
    counted.lease = textOf(object["lease"]);
    counted.lost = textOf(object["status"]) == QLatin1String("lost");
    counted.outcome.reason = textOf(object["reason"]);
    const QString state = textOf(object["state"]);
    counted.outcome.state = counted.lost                          ? State::Lost
                            : state == QLatin1String("waiting")   ? State::Waiting
                            : state == QLatin1String("dead")      ? State::Dead
                            : state == QLatin1String("cancelled") ? State::Cancelled
                                                                  : State::Done;
    counted.expiresIn = expiryOf(object);
    counted.isCancelled = textOf(object["reason_code"]) == QLatin1String("job_cancelled");
    return !counted.lease.isEmpty();
}

/// Reads an element of `sent`. Sets `takenId` if another message already has its id.
bool readSent(const JsonObject& object, QString& takenId)
{
    takenId = isTrue(object["id_taken"]) ? textOf(object["msg_id"]) : QString();
    return true;
}

QByteArray progressMember(const QByteArray& progress)
{
    return progress.isEmpty() ? QByteArray() : ",\"progress\":" + progress;
}

QByteArray answerMember(const ReceiverAnswer& answer)
{
    QByteArray member = ",\"answer\":{\"status\":" + QByteArray::number(answer.status) +
                        ",\"duration\":" + waitSeconds(answer.duration) +
                        ",\"body\":" + jsonString(answer.body);
    if (answer.retryAfter)
        member += ",\"retry_after\":" + waitSeconds(*answer.retryAfter);
    if (answer.pause)
        member += ",\"pause\":" + waitSeconds(*answer.pause);
    return member + '}';
}

template <class Element>
bool readEach(JsonScanner& scanner, bool (*read)(const JsonObject&, Element&), auto& elements)
{
    JsonObject object;
    return eachElement(scanner,
                       [&] { return object.scan(scanner) && read(object, elements.emplace_back()); });
}

} // namespace

Result<JobsAnswer> readJobsAnswer(const QByteArray& body)
{
    JobsAnswer answer;
    JsonObject others;
    JsonScanner scanner = scannerOf(viewOf(body));
    const bool valid = eachMember(scanner, [&](std::string_view name) {
        if (name == "results" && scanner.at('['))
            return readEach(scanner, readCounted, answer.results);
        if (name == "messages" && scanner.at('['))
            return readEach(scanner, readTaken, answer.taken);
        if (name == "sent" && scanner.at('['))
            return readEach(scanner, readSent, answer.takenIds);
        return others.add(name, scanner);
    });
    if (!valid || textOf(others["queue"]).isEmpty())
        return Error{Error::Kind::Corrupt, "the answer to POST /queue is not from a dsmsg node"};
    answer.takenIds.removeAll(QString());
    answer.acceptsReports = !others["release"].missing();
    answer.acceptsGraphs = answer.acceptsReports && others["release"].raw != "\"1.1\"";
    answer.acceptsFlows = answer.acceptsReports && !others["release"].raw.starts_with("\"1.");
    return answer;
}

QByteArray takeMembers(const QueueQuery& query, int max, const QString& takeId)
{
    QByteArray body = "\"max\":" + QByteArray::number(max) + ",\"take_id\":" + jsonString(takeId);
    if (query.lease)
        body += ",\"lease\":" + waitSeconds(*query.lease);
    return body + ",\"worker\":" + jsonString(query.worker);
}

QueueQuery withWorkerName(QueueQuery query)
{
    if (query.worker.isEmpty())
        query.worker = QSysInfo::machineHostName().left(workerHostMax) + QLatin1Char(':') +
                       QString::number(QCoreApplication::applicationPid());
    return query;
}

QByteArray resultBody(const QString& lease, const QueueResult& result, const QByteArray& progress,
                      bool saysSends)
{
    QByteArray body = "{\"lease\":" + jsonString(lease) + ",\"do\":\"" + wordOf(result.what) + '"';
    if (result.after)
        body += ",\"after\":" + waitSeconds(std::clamp(*result.after, Milliseconds(0), afterMax));
    const bool putsOff = result.what == QueueResult::Do::Return || result.what == QueueResult::Do::Retry;
    if (result.wholeGroup && putsOff && result.after > Milliseconds(0))
        body += ",\"group\":true";
    if (!result.reason.isEmpty())
        body += ",\"reason\":" + jsonString(keptOf(result.reason));
    if (!result.result.isEmpty())
        body += ",\"result\":" + result.result;
    if (saysSends && !result.send.isEmpty())
        body += ",\"sends\":" + QByteArray::number(result.send.size());
    if (result.answer)
        body += answerMember(*result.answer);
    return body + progressMember(progress) + '}';
}

QByteArray extensionBody(const QString& lease, const QByteArray& progress,
                         std::optional<Milliseconds> stoppingFor)
{
    const QByteArray action =
        stoppingFor ? R"("stopping","after":)" + waitSeconds(*stoppingFor) : QByteArray(R"("extend")");
    return "{\"lease\":" + jsonString(lease) + ",\"do\":" + action + progressMember(progress) + '}';
}

QByteArray checkBody(const QString& lease)
{
    return "{\"lease\":" + jsonString(lease) + ",\"do\":\"check\"}";
}

QString flawOfValue(const char* name, const QByteArray& json, qsizetype bytesMax)
{
    if (json.size() > bytesMax)
        return QStringLiteral("the %1 has %2 bytes; the limit is %3")
            .arg(QLatin1String(name))
            .arg(json.size())
            .arg(bytesMax);
    return isJsonValue(json) ? QString()
                             : QStringLiteral("the %1 is not one JSON value").arg(QLatin1String(name));
}

QList<Draft> asOutput(QList<Draft> drafts)
{
    for (Draft& draft : drafts) {
        draft = inJson(std::move(draft));
        if (draft.msgId.isEmpty())
            draft.msgId = QString::fromStdString(newUuid());
    }
    return drafts;
}

/// Logs through QDebug, which escapes control characters in `msgId` and `reason`.
void logJob(const QString& msgId, const char* what, const QString& reason)
{
    qWarning().nospace() << "dsmsg: job " << msgId << ' ' << what << ": " << reason;
}

} // namespace dsmsg::client
