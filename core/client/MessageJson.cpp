// SPDX-License-Identifier: MIT
#include "core/client/MessageJson.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "core/client/HeadersJson.h"

namespace dsmsg::client {

namespace {

/// A number counts as its digits, as in a msg_id.
QString jobIdOf(const JsonValue& id)
{
    return id.kind == JsonKind::Number ? QString::fromLatin1(bytesOf(id.raw)) : textOf(id);
}

/// False: `list` is not an array of ids.
bool readPredecessorIds(const JsonValue& list, QStringList& ids)
{
    JsonScanner scanner = scannerOf(list.raw);
    return eachElement(scanner, [&] {
        JsonValue id;
        if (!scanner.value(id))
            return false;
        ids.append(jobIdOf(id));
        return !ids.constLast().isEmpty();
    });
}

} // namespace

std::optional<int> priorityOf(const JsonValue& value)
{
    const auto number = numberOf(value);
    if (!number || *number != std::floor(*number) || std::abs(*number) > priorityMax)
        return std::nullopt;
    return int(*number);
}

std::optional<QList<double>> numbersOf(const JsonValue& list)
{
    QList<double> numbers;
    JsonScanner scanner = scannerOf(list.raw);
    const bool valid = eachElement(scanner, [&] {
        JsonValue element;
        const auto number = scanner.value(element) ? numberOf(element) : std::nullopt;
        numbers.append(number.value_or(0));
        return number.has_value();
    });
    return valid ? std::optional(numbers) : std::nullopt;
}

std::optional<JobOptions> jobOptionsOf(const JsonValue& value)
{
    const JsonObject object(value.raw);
    JobOptions job{textOf(object["unique"]),     isTrue(object["replace"]),    counterOf(object["attempts"]),
                   numbersOf(object["backoff"]), numberOf(object["max_time"]), textOf(object["name"]),
                   textOf(object["ref"]),        textOf(object["summary"])};
    const auto choice = std::ranges::find(afterFailureNames, textOf(object["after_failure"]).toStdString());
    if (choice != afterFailureNames.end())
        job.afterFailure = AfterFailure(choice - afterFailureNames.begin());
    const auto scope = std::ranges::find(uniqueForNames, textOf(object["unique_for"]).toStdString());
    if (scope != uniqueForNames.end())
        job.uniqueFor = UniqueFor(scope - uniqueForNames.begin());
    job.failFast = isTrue(object["fail_fast"]);
    job.flow = jobIdOf(object["flow"]);
    const std::array<bool, 13> read{!job.unique.isEmpty(),
                                    object["replace"].kind == JsonKind::Boolean,
                                    job.attempts.has_value(),
                                    job.backoff.has_value(),
                                    job.maxTime.has_value(),
                                    !job.name.isEmpty(),
                                    !job.ref.isEmpty(),
                                    !job.summary.isEmpty(),
                                    readPredecessorIds(object["after"], job.after),
                                    choice != afterFailureNames.end(),
                                    scope != uniqueForNames.end(),
                                    object["fail_fast"].kind == JsonKind::Boolean,
                                    !job.flow.isEmpty()};
    const bool isWhole =
        value.kind == JsonKind::Object && std::ranges::count(read, true) == std::ranges::distance(object);
    return isWhole ? std::optional(job) : std::nullopt;
}

QList<RelatedJob> relatedJobsOf(const JsonValue& list)
{
    QList<RelatedJob> jobs;
    JsonScanner scanner = scannerOf(list.raw);
    JsonObject job;
    for (char before = '['; scanner.take(before) && job.scan(scanner); before = ',')
        jobs.append({textOf(job["id"]), counter(job["seq"]), textOf(job["queue"]), textOf(job["state"]),
                     bytesOf(job["result"].raw), textOf(job["reason"]), bytesOf(job.raw()),
                     isTrue(job["removed"])});
    return jobs;
}

bool readMessage(const JsonObject& object, Message& message)
{
    const auto correctedTs = numberOf(object["corrected_ts"]);
    message.seq = counterOf(object["seq"]).value_or(0);
    message.payload = bytesOf(object["payload"].raw);
    auto headers = readHeaders(object["headers"]);
    if (!correctedTs || message.seq == 0 || message.payload.isEmpty() || !headers)
        return false;
    message.correctedTs = *correctedTs;
    message.deliverySeq = counterOf(object["delivery_seq"]).value_or(0);
    message.msgId = textOf(object["msg_id"]);
    message.idSpace = textOf(object["id_space"]);
    message.sender = textOf(object["sender"]);
    message.recipient = textOf(object["recipient"]);
    message.key = textOf(object["key"]);
    message.priority = priorityOf(object["priority"]).value_or(0);
    message.group = textOf(object["group"]);
    message.headers = std::move(*headers);
    if (const JsonValue options = object["job"]; !options.missing()) {
        const JsonObject job(options.raw);
        message.jobName = textOf(job["name"]);
        message.jobRef = textOf(job["ref"]);
        message.jobSummary = textOf(job["summary"]);
    }
    message.json = bytesOf(object.raw());
    return true;
}

bool readMessages(JsonScanner& scanner, Order order, QList<Message>& messages)
{
    JsonObject object;
    return eachElement(scanner, [&] {
        Message message;
        if (!object.scan(scanner) || !readMessage(object, message) || message.number(order) == 0)
            return false;
        messages.append(std::move(message));
        return true;
    });
}

} // namespace dsmsg::client
