// SPDX-License-Identifier: MIT
#include "core/client/DraftBody.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/client/BodyJson.h"
#include "core/client/HeadersJson.h"

namespace dsmsg::client {

namespace {

QByteArray draftSeconds(double seconds)
{
    return QByteArray::number(seconds, 'f', 6);
}

QByteArray jobOptionsJson(const JobOptions& job)
{
    QByteArrayList members;
    for (const auto& [member, text] :
         {std::pair("\"name\":", &job.name), std::pair("\"ref\":", &job.ref),
          std::pair("\"summary\":", &job.summary), std::pair("\"unique\":", &job.unique),
          std::pair("\"flow\":", &job.flow)}) {
        if (!text->isEmpty())
            members += member + jsonString(*text);
    }
    if (job.replace)
        members += "\"replace\":true";
    if (job.failFast)
        members += "\"fail_fast\":true";
    if (job.uniqueFor == UniqueFor::Flow)
        members += R"("unique_for":"flow")";
    if (job.attempts)
        members += "\"attempts\":" + QByteArray::number(*job.attempts);
    if (job.backoff) {
        QByteArrayList pauses;
        for (const double pause : *job.backoff)
            pauses += draftSeconds(pause);
        members += "\"backoff\":[" + pauses.join(',') + ']';
    }
    if (job.maxTime)
        members += "\"max_time\":" + draftSeconds(*job.maxTime);
    if (!job.after.isEmpty()) {
        QByteArrayList ids;
        for (const QString& id : job.after)
            ids += jsonString(id);
        members += "\"after\":[" + ids.join(',') + "],\"after_failure\":\"" +
                   afterFailureNames.at(std::size_t(job.afterFailure)) + '"';
    }
    return '{' + members.join(',') + '}';
}

} // namespace

QByteArray draftBody(const Draft& draft, UnixTime now, const std::optional<ClockOffset>& clock)
{
    return "{\"msg_id\":" + jsonString(draft.msgId) + draftMembers(draft, now, clock) + '}';
}

QByteArray draftMembers(const Draft& draft, UnixTime now, const std::optional<ClockOffset>& clock)
{
    QByteArray body;
    const auto addText = [&body](const char* name, const QString& text) {
        if (!text.isEmpty())
            body += QByteArrayLiteral(",\"") + name + "\":" + jsonString(text);
    };
    const auto addSeconds = [&body](const char* name, const std::optional<double>& seconds) {
        if (seconds)
            body += QByteArrayLiteral(",\"") + name + "\":" + draftSeconds(*seconds);
    };
    addText("id_space", draft.idSpace);
    addText("sender", draft.sender);
    addText("recipient", draft.recipient);
    // A clock of which nothing is known is worth less than the time at which the cluster hears of the
    // message.
    addSeconds("ts", draft.ts ? draft.ts : clock ? std::optional(toSeconds(now)) : std::nullopt);
    if (clock)
        body += ",\"clock\":{\"offset\":" + draftSeconds(toSeconds(clock->offset)) +
                ",\"error\":" + draftSeconds(toSeconds(clock->error)) + '}';
    addSeconds("ttl", draft.ttl);
    addText("key", draft.key);
    if (draft.priority)
        body += ",\"priority\":" + QByteArray::number(*draft.priority);
    addText("group", draft.group);
    addSeconds("delay", draft.delay);
    addSeconds("at", draft.at);
    if (!draft.job.isEmpty())
        body += ",\"job\":" + jobOptionsJson(draft.job);
    if (draft.briefId)
        body += ",\"brief_id\":true";
    if (draft.keepFirst)
        body += ",\"keep_first\":true";
    if (draft.fromJob.value_or(false))
        body += ",\"from_job\":true";
    if (!draft.headers.isEmpty())
        body += ",\"headers\":" + headersJson(draft.headers);
    if (!draft.payload.isEmpty())
        body += ",\"payload\":" + draft.payload;
    return body;
}

QString flawOfDraft(const Draft& draft)
{
    if (draft.recipient.isEmpty())
        return QStringLiteral("a message needs a recipient; use \"all\" to broadcast");
    // Pasted into the request, such a payload could change its other members.
    if (draft.contentType.isEmpty() && !draft.payload.isEmpty() && !isJsonValue(draft.payload))
        return QStringLiteral("the payload is not one JSON value in UTF-8; send it as a JSON string, or "
                              "as bytes with a content type");
    for (const auto& [name, seconds] :
         {std::pair("ts", draft.ts), std::pair("ttl", draft.ttl), std::pair("delay", draft.delay),
          std::pair("at", draft.at), std::pair("job.maxTime", draft.job.maxTime)}) {
        if (seconds && !std::isfinite(*seconds))
            return QLatin1String(name) + QLatin1String(" must be a finite number of seconds");
    }
    if (draft.job.backoff &&
        !std::ranges::all_of(*draft.job.backoff, [](double pause) { return std::isfinite(pause); }))
        return QStringLiteral("job.backoff must have finite numbers of seconds");
    if (draft.priority && (*draft.priority < -priorityMax || *draft.priority > priorityMax))
        return QStringLiteral("priority must be from -9 to 9");
    if (draft.job.afterFailure != AfterFailure::Hold && draft.job.after.isEmpty())
        return QStringLiteral("job.afterFailure needs job.after");
    if (draft.job.uniqueFor != UniqueFor::Job && draft.job.unique.isEmpty())
        return QStringLiteral("job.uniqueFor needs job.unique");
    return {};
}

bool isForQueue(const Draft& draft)
{
    return !draft.key.isEmpty() || draft.priority || !draft.group.isEmpty() || draft.delay || draft.at ||
           !draft.job.isEmpty();
}

bool namesJobs(const Draft& draft)
{
    return !draft.job.after.isEmpty() || !draft.job.flow.isEmpty();
}

Draft inJson(Draft draft)
{
    if (draft.contentType.isEmpty())
        return draft;
    draft.payload = payloadOf({draft.payload, draft.contentType});
    draft.contentType.clear();
    draft.ack = std::max(draft.ack, Ack::Quorum);
    return draft;
}

} // namespace dsmsg::client
