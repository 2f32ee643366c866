// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of each record that the cluster stores. Record.h says what follows from a row.
#include "core/messaging/Orders.h"
#include "core/messaging/compat/ArrayForms.h"
#include "core/messaging/records/Forms.h"
#include "core/signing/Kind.h"

namespace dsmsg::messaging {

namespace tables {

using enum Release;
using enum Use;
using namespace forms;

// clang-format off

// tag, JSON name, member, form, what clients do with it, first release, description
constexpr Field queueRule[]{
    {1, "lease", member<&QueueRule::lease>, lease, Both, V0_2, "seconds that a job is leased to a worker; default: 30"},
    {2, "attempts", member<&QueueRule::attempts>, countLimit, Both, V0_2, "failed attempts after which a job is dead; default: 5; 0: never"},
    {4, "backoff", member<&QueueRule::backoff>, pauses, Both, V0_2, "seconds to wait after the first failed attempt, the second, and so on; the last repeats; default: 1, 10, 60"},
    {3, "on_dead", member<&QueueRule::deadHold>, oneOf("pass|hold"), Both, V0_2, "whether later jobs with the key of a dead job run (default) or wait"},
    {5, "paused", member<&QueueRule::paused>, plain, Both, V1_0, "no job is handed out"},
    {6, "concurrency", member<&QueueRule::concurrency>, countLimit, Both, V1_0, "the most jobs that are leased concurrently; 0: no limit"},
    {7, "rate", member<&QueueRule::rate>, countLimit, Both, V1_0, "the most jobs that are handed out in any rate_period; 0: no limit"},
    {8, "rate_period", member<&QueueRule::ratePeriod>, lease, Both, V1_0, "seconds; default: 1"},
    {9, "max_time", member<&QueueRule::maxTime>, leaseLimit, Both, V1_0, "seconds that one attempt may last, however often it is extended; 0: no limit"},
    {10, "keep_done", member<&QueueRule::keepDone>, {0, durationMost, "a number of seconds, from 0 to 5e11, or null to keep done jobs"}, Both, V1_0, "seconds that a done job is kept; null: as long as retention keeps it"},
    {11, "filter", member<&QueueRule::filter>, plain, Both, V1_0, "the matching messages are the queue's jobs; null: those sent to its name"},
    {12, "filters", member<&QueueRule::filters>, plain, Nothing, V1_1},
    {13, "endpoint", member<&QueueRule::endpoint>, binary, Nothing, V1_1},
    {14, "disabled", member<&QueueRule::disabled>, plain, Nothing, V1_1},
    {15, "group_concurrency", member<&QueueRule::groupConcurrency>, countLimit, Both, V1_2, "the most jobs of one group that are leased concurrently; 0: no limit"},
    {16, "group_rate", member<&QueueRule::groupRate>, countLimit, Both, V1_2, "the most jobs of one group that are handed out in any group_rate_period; 0: no limit"},
    {17, "group_rate_period", member<&QueueRule::groupRatePeriod>, lease, Both, V1_2, "seconds; default: 1"},
};

constexpr Field group[]{
    {1, "key", member<&Group::key>, binary, Nothing, V1_2},
    {2, "group", member<&Group::name>, name, Both, V1_2},
    {3, "concurrency", member<&Group::concurrency>, countLimit, Both, V1_2, "overrides the queue's group_concurrency; null: inherit; 0: no limit"},
    {4, "rate", member<&Group::rate>, countLimit, Both, V1_2, "overrides group_rate"},
    {5, "rate_period", member<&Group::ratePeriod>, lease, Both, V1_2, "overrides group_rate_period"},
    {6, "paused", member<&Group::paused>, plain, Both, V1_2, "no job of the group is handed out; false also ends a worker's postponement"},
    {7, "put_off_at", member<&Group::putOffAt>, plain, Nothing, V1_2},
    {8, "put_off_for", member<&Group::putOffFor>, plain, Nothing, V1_2},
    {9, "starts", member<&Group::starts>, binary, Nothing, V1_2},
    {10, "used_until", member<&Group::usedUntil>, plain, Nothing, V1_2},
};

constexpr Field endpoint[]{
    {1, "url", member<&Endpoint::url>, text(2048), Both, V1_1, "a user and password in the URL become Basic authentication"},
    {2, "description", member<&Endpoint::description>, orNull(text(1000)), Both, V1_1},
    {3, "headers", member<&Endpoint::headers>, plain, Nothing, V1_1},
    {4, "pass_headers", member<&Endpoint::passHeaders>, text(64), Both, V1_1, "message headers that are forwarded, such as ce-*"},
    {5, "sign", member<&Endpoint::sign>, name, Both, V1_1, "the signature format, named after a kind of source; default: standard"},
    {6, "secret", member<&Endpoint::secret>, text(512), Give, V1_1, "default for a new endpoint: a random secret"},
    {7, "previous", member<&Endpoint::previous>, plain, Nothing, V1_1},
    {8, "overlap_ends", member<&Endpoint::previousEnds>, plain, Nothing, V1_1},
    {9, "disable_after", member<&Endpoint::disableAfter>, leaseLimit, Both, V1_1, "disable the endpoint when all attempts, at least five, fail for this many seconds; default: 3 days; 0: never"},
    {10, "owner", member<&Endpoint::owner>, orNull(plain), See, V1_1, "the token whose rights decide which events it gets; null: an administrator"},
    {11, "created", member<&Endpoint::created>, plain, See, V1_1},
    {12, "held", member<&Endpoint::isHeld>, plain, See, V1_2, "paused by an administrator; only an administrator can resume it"},
    {13, "max_concurrency", member<&Endpoint::concurrencyMax>, orNull(plain), See, V1_2, "the concurrency that an administrator has set; others cannot exceed it"},
    {14, "max_rate", member<&Endpoint::rateMax>, orNull(plain), See, V1_2, "the rate that an administrator has set, per max_rate_period"},
    {15, "max_rate_period", member<&Endpoint::ratePeriod>, orNull(plain), See, V1_2},
};

constexpr Field endpointHealth[]{
    {1, "attempts", member<&EndpointHealth::attempts>, plain, Nothing, V1_1},
    {2, "failures", member<&EndpointHealth::failures>, plain, See, V1_1, "consecutive failed attempts"},
    {3, "failing_since", member<&EndpointHealth::failingSince>, orNull(plain), See, V1_1},
    {4, "last_attempt", member<&EndpointHealth::lastAttempt>, orNull(plain), See, V1_1},
    {5, "last_status", member<&EndpointHealth::lastStatus>, orNull(plain), See, V1_1},
    {6, "last_success", member<&EndpointHealth::lastSuccess>, orNull(plain), See, V1_1},
    {7, "throttled_until", member<&EndpointHealth::throttledUntil>, orNull(plain), See, V1_1, "the receiver gets no request before this time"},
};

constexpr Form upToADay{0, 86'400'000'000, "a number of seconds, from 0 to 86400"};
constexpr Field httpAnswer[]{
    {1, "status", member<&HttpAnswer::status>, orNull({0, 999, "an HTTP status, or 0 for none"}), Both, V1_1},
    {2, "duration", member<&HttpAnswer::duration>, upToADay, Both, V1_1, "seconds"},
    {3, "body", member<&HttpAnswer::body>, orNull(text(attemptReasonBytesMax)), Both, V1_1, "the first 512 bytes of the body"},
    {4, "retry_after", member<&HttpAnswer::retryAfter>, upToADay, Give, V1_1, "the job waits at least this many seconds"},
    {5, "pause", member<&HttpAnswer::pause>, upToADay, Give, V1_1, "seconds in which the endpoint gets no request"},
};

constexpr Field jobOptions[]{
    {6, "name", member<&JobOptions::name>, text(jobNameBytesMax), Both, V1_2, "the kind of work; jobs can be counted, listed and changed by name"},
    {7, "ref", member<&JobOptions::ref>, text(jobNameBytesMax), Both, V1_2, "a reference by which the sender finds the job; several jobs may share it"},
    {8, "summary", member<&JobOptions::summary>, text(jobSummaryBytesMax), Both, V1_2, "a line that lists show instead of the payload"},
    {4, "unique", member<&JobOptions::unique>, name, Both, V1_1, "deduplication key: while a job with this key is open, no new job is stored, and the answer names the open job"},
    {5, "replace", member<&JobOptions::replace>, plain, Both, V1_1, "with unique: the new job is stored, and the waiting job with that key is cancelled"},
    {1, "attempts", member<&JobOptions::attempts>, countLimit, Both, V1_1, "overrides the queue's setting for this job"},
    {2, "backoff", member<&JobOptions::backoff>, pauses, Both, V1_1, "likewise"},
    {3, "max_time", member<&JobOptions::maxTime>, leaseLimit, Both, V1_1, "likewise"},
    {9, "after", member<&JobOptions::after>, {.textsMax = predecessorsMax}, Both, V1_2, "the job waits until the jobs with these ids have ended, and gets their results"},
    {10, "after_failure", member<&JobOptions::afterFailure>, oneOf("hold|cancel|run"), Both, V1_2, "what happens to the job if a predecessor does not succeed; default: hold"},
    {12, "fail_fast", member<&JobOptions::failFast>, plain, Both, V2_0, "the first job of this job's flow that does not succeed cancels the others"},
    {13, "unique_for", member<&JobOptions::uniqueFor>, oneOf("job|flow"), Both, V2_0, "with unique: whether the key is taken until the job has ended, or its whole flow; default: job"},
    {14, "flow", member<&JobOptions::flow>, name, Both, V2_0, "the id of a job whose flow this one joins, with the rest of its request"},
    {11, "links", member<&JobOptions::links>, binary, Nothing, V1_2},
};

constexpr Field attempt[]{
    {1, "attempt", member<&Attempt::number>, plain, See, V1_1, "counts from 1, and restarts when the job is revived"},
    {2, "worker", member<&Attempt::worker>, plain, See, V1_1},
    {3, "began", member<&Attempt::began>, plain, See, V1_1},
    {4, "ended", member<&Attempt::ended>, plain, See, V1_1},
    {5, "outcome", member<&Attempt::outcome>, plain, See, V1_1, "done, failed, timed_out, lease_ended, postponed or cancelled"},
    {6, "reason", member<&Attempt::reason>, orNull(plain), See, V1_1, "at most 512 bytes"},
    {7, "status", member<&Attempt::answer, &HttpAnswer::status>, plain, Nothing, V1_1},
    {8, "duration", member<&Attempt::answer, &HttpAnswer::duration>, plain, Nothing, V1_1},
    {9, "body", member<&Attempt::answer, &HttpAnswer::body>, plain, Nothing, V1_1},
    {10, "retry_after", member<&Attempt::answer, &HttpAnswer::retryAfter>, plain, Nothing, V1_1},
    {11, "pause", member<&Attempt::answer, &HttpAnswer::pause>, plain, Nothing, V1_1},
};

constexpr Field reopening[]{
    {1, "seq", member<&Reopening::seq>, plain, Nothing, V1_1},
    {2, "message", member<&Reopening::message>, plain, Nothing, V1_1},
    {3, "bytes", member<&Reopening::bytes>, plain, Nothing, V1_1},
};

constexpr Field retentionRule[]{
    {1, "recipient", member<&RetentionRule::recipient>, name, Give, V0_1, "null: the rule for all, or for a filter"},
    {2, "max_age", member<&RetentionRule::limits, &RetentionLimits::age>, orNull({1, durationMost, "a positive number of seconds, at most 5e11; leave it out for no limit"}), Both, V0_1, "seconds that a message is kept"},
    {3, "max_messages", member<&RetentionRule::limits, &RetentionLimits::messages>, positiveLimit, Both, V0_1, "the most messages that are kept"},
    {4, "max_bytes", member<&RetentionRule::limits, &RetentionLimits::bytes>, positiveLimit, Both, V0_1, "the most bytes that are kept"},
    {5, "forget_ids_after", member<&RetentionRule::limits, &RetentionLimits::forgetIdsAfter>, seconds, Both, V1_0, "seconds that the id of a removed message stays known"},
    {6, "filter", member<&RetentionRule::isFilter>, plain, Nothing, V1_0},
    {7, "last_value", member<&RetentionRule::limits, &RetentionLimits::lastValue>, plain, Both, V1_1, "with a filter: only the newest message of each topic is kept"},
    {8, "unstored", member<&RetentionRule::limits, &RetentionLimits::unstored>, plain, Both, V1_1, "with a filter: MQTT messages of QoS 0 without retain only go to connected MQTT subscribers"},
    {9, "prefix", member<&RetentionRule::isPrefix>, plain, Nothing, V1_2},
    {10, "quota", member<&RetentionRule::limits, &RetentionLimits::isQuota>, plain, Both, V1_2, "max_messages and max_bytes refuse new messages, and remove none"},
};

constexpr Form tokenLimit = orNull({0, UINT32_MAX, "a whole number up to 4294967295, or 0 for none"});
constexpr Field token[]{
    {1, "name", member<&Token::name>, name, Nothing, V0_2},
    {2, "secret", member<&Token::secretHash>, binary, Nothing, V0_2},
    {3, "ticket_key", member<&Token::ticketKey>, binary, Nothing, V0_2},
    {4, "created", member<&Token::created>, plain, Nothing, V0_2},
    {5, "expires", member<&Token::ends>, plain, Nothing, V0_2},
    {6, "allow", member<&Token::grants>, name, Both, V0_2, "rights, such as send:orders; for an MQTT user, such as publish:home/#"},
    {7, "id_space", member<&Token::idSpace>, orNull(name), Both, V1_0, "the id space of the messages that it sends"},
    {8, "limits.rate", member<&Token::limits, &TokenLimits::rate>, tokenLimit, Both, V1_0, "requests and messages a second, on each node"},
    {9, "limits.connections", member<&Token::limits, &TokenLimits::connections>, tokenLimit, Both, V1_0, "on each node"},
    {10, "limits.subscriptions", member<&Token::limits, &TokenLimits::subscriptions>, tokenLimit, Both, V1_0, "on each node"},
    {11, "limits.queues", member<&Token::limits, &TokenLimits::queues>, tokenLimit, Both, V1_0, "how many queues and endpoints it may own; also limits its inbox cursors and bridges"},
    {12, "previous", member<&Token::previous>, plain, Nothing, V1_0},
    {13, "hook", member<&Token::hook>, plain, Nothing, V1_0},
    {14, "login", member<&Token::login>, plain, Nothing, V1_1},
    {15, "password_hash", member<&Token::passwordHash>, plain, Nothing, V1_1},
    {16, "reach", member<&Token::reach>, plain, Nothing, V1_2},
};

constexpr Field previousSecret[]{
    {1, "secret", member<&PreviousSecret::hash>, binary, Nothing, V1_0},
    {2, "ticket_key", member<&PreviousSecret::ticketKey>, binary, Nothing, V1_0},
    {3, "expires", member<&PreviousSecret::ends>, plain, Nothing, V1_0},
};

constexpr Form hookText = orNull(text(512));
constexpr Field hook[]{
    {1, "from", member<&Hook::from>, text(512), See, V1_0},
    {2, "secret", member<&Hook::secret>, {.most = 512, .isBinary = true}, Give, V1_0},
    {3, "previous", member<&Hook::previous>, binary, Nothing, V1_0},
    {4, "overlap_ends", member<&Hook::previousEnds>, plain, Nothing, V1_0},
    {5, "header", member<&Hook::header>, hookText, Both, V1_0, "for hmac: the header with the signature"},
    {6, "hash", member<&Hook::hash>, oneOf("sha1|sha256|sha512|", hookText), Both, V1_0, "for hmac: the hash function"},
    {7, "id_from", member<&Hook::idFrom>, hookText, Both, V1_0, "header:NAME or body:PATH"},
    {8, "key_from", member<&Hook::keyFrom>, hookText, Both, V1_0, "header:NAME or body:PATH"},
    {9, "url", member<&Hook::url>, hookText, Both, V1_0, "the public address of the hook, for a source that signs it"},
    {10, "verify_token", member<&Hook::verifyToken>, text(512), Give, V1_1, "for a source that checks the address with a GET"},
    {11, "exclusive", member<&Hook::isExclusive>, plain, Both, V1_2, "only hooks may send to its recipient; default for a new hook: true"},
};

constexpr Field schedule[]{
    {1, "cron", member<&Schedule::cron>, text(1000), Both, V1_0, "five fields, or six with the seconds first"},
    {2, "timezone", member<&Schedule::timezone>, name, Both, V1_0, "such as Europe/Berlin; default: UTC"},
    {3, "missed", member<&Schedule::skipsMissed>, oneOf("once|skip"), Both, V1_0, "whether ticks that are over a minute late are merged into one job"},
    {8, "every", member<&Schedule::every>, orNull({1'000'000, leaseMost, "a number of seconds, from 1 to a year"}), Both, V1_1, "seconds between two ticks, instead of cron"},
    {9, "overlap", member<&Schedule::skipsOverlap>, oneOf("allow|skip"), Both, V1_1, "whether a tick is sent while the job of an earlier one is open"},
    {4, "message", member<&Schedule::message>, plain, Nothing, V1_0},
    {5, "created", member<&Schedule::created>, plain, Nothing, V1_0},
    {6, "next", member<&Schedule::next>, plain, See, V1_0},
    {7, "last", member<&Schedule::last>, plain, See, V1_0},
};

constexpr Field bridge[]{
    {1, "engine", member<&Bridge::engine>, text(1000), Both, V0_2, "the other system, such as postgresql"},
    {2, "direction", member<&Bridge::outgoing>, oneOf("in|out"), Both, V0_2},
    {3, "needed", member<&Bridge::needed>, plain, Both, V0_2, "retention keeps messages until they are forwarded"},
    {4, "seq", member<&Bridge::through>, number, Give, V0_2, "the last forwarded message"},
    {5, "waiting", member<&Bridge::waiting>, number, Give, V0_2, "messages on the other side"},
    {7, "per_minute", member<&Bridge::perMinute>, number, Both, V0_2, "recently forwarded messages"},
    {6, "moved", member<&Bridge::moved>, number, Both, V0_2, "in a report: since the previous report"},
    {8, "failures", member<&Bridge::failures>, number, Both, V0_2, "in a report: since the previous report"},
    {11, "set_aside", member<&Bridge::setAside>, number, Both, V1_0, "refused messages that the bridge has set aside"},
    {9, "trouble", member<&Bridge::trouble>, orNull(text(1000)), Both, V0_2, "why the bridge does not work; empty if it works"},
    {10, "reported", member<&Bridge::at>, plain, See, V0_2},
    {12, "holds", member<&Bridge::holds>, plain, Nothing, V1_0},
    {13, "lost", member<&Bridge::lost>, number, Both, V1_2, "messages that will never be forwarded; in a report: since the previous report"},
    {14, "loss", member<&Bridge::loss>, orNull(text(1000)), Both, V1_2, "a description of the latest loss"},
    {15, "accepts_loss", member<&Bridge::acceptsLoss>, plain, Nothing, V1_2},
    {16, "recipient", member<&Bridge::recipient>, orNull(text(1024)), Both, V2_0, "it forwards, and needs, only the messages to this recipient"},
    {17, "filter", member<&Bridge::filter>, plain, Both, V2_0, "only those whose recipient matches this filter"},
    {18, "sender", member<&Bridge::sender>, orNull(text(1024)), Both, V2_0, "only those from this sender"},
};

constexpr Field backupNote[]{
    {1, "warn_after", member<&BackupNote::warnAfter>, lease, Both, V2_0, "seconds without a further backup after which the cluster has a concern"},
    {2, "made", member<&BackupNote::at>, plain, See, V2_0},
};

constexpr Form roomBytes{roomBytesMin, std::uint64_t{1} << 60, "a whole number of bytes, from 1048576 (1 MiB) to 1e18"};
constexpr Field room[]{
    {1, "bytes", member<&Room::bytes>, orNull(roomBytes), Both, V1_2, "the size of the room; at least 1 MiB"},
};

// clang-format on

bool isSoundRule(const void* record)
{
    const auto& rule = *static_cast<const RetentionRule*>(record);
    if (rule.isPrefix)
        return rule.recipient.value_or("").ends_with('*') && !rule.isFilter && !rule.limits.forgetIdsAfter;
    return !rule.isFilter || (TopicFilter::parse(rule.recipient.value_or("")) && !rule.limits.forgetIdsAfter);
}

bool isSoundToken(const void* record)
{
    const auto& read = *static_cast<const Token*>(record);
    if (read.isUser())
        return read.name.starts_with(userPrefix) &&
               read.secretHash.size() == userSaltBytes + read.name.size();
    return read.hook ? read.name.starts_with(hookPrefix) && read.grants.size() == 1 : !read.name.empty();
}

bool isSoundHook(const void* record)
{
    return signing::kindNamed(static_cast<const Hook*>(record)->from) != nullptr;
}

} // namespace tables

const Table QueueRule::table{tables::queueRule, defaultsOf<QueueRule>, &arrays::queueRule};
const Table Group::table{tables::group, defaultsOf<Group>};
const Table Endpoint::table{tables::endpoint, defaultsOf<Endpoint>};
const Table EndpointHealth::table{tables::endpointHealth, defaultsOf<EndpointHealth>};
const Table HttpAnswer::table{tables::httpAnswer, defaultsOf<HttpAnswer>};
const Table JobOptions::table{tables::jobOptions, defaultsOf<JobOptions>};
const Table Attempt::table{tables::attempt, defaultsOf<Attempt>};
const Table Reopening::table{tables::reopening, defaultsOf<Reopening>};
const Table RetentionRule::table{tables::retentionRule, defaultsOf<RetentionRule>, &arrays::retentionRule,
                                 tables::isSoundRule};
const Table BackupNote::table{tables::backupNote, defaultsOf<BackupNote>};
const Table Room::table{tables::room, defaultsOf<Room>};
const Table Token::table{tables::token, defaultsOf<Token>, &arrays::token, tables::isSoundToken};
const Table PreviousSecret::table{tables::previousSecret, defaultsOf<PreviousSecret>,
                                  &arrays::previousSecret};
const Table Hook::table{tables::hook, defaultsOf<Hook>, &arrays::hook, tables::isSoundHook};
const Table Schedule::table{tables::schedule, defaultsOf<Schedule>, &arrays::schedule};
const Table Bridge::table{tables::bridge, defaultsOf<Bridge>, &arrays::bridge};

} // namespace dsmsg::messaging
