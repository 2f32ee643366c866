// SPDX-License-Identifier: GPL-3.0-or-later
//
// The places that release 1.0 gives the fields of records in requests and answers between nodes. Frozen,
// because 1.1 reads them. All later fields follow in one map of tags.
#pragma once

#include "core/replica/forwarding/ValueCodec.h"

namespace dsmsg::replica::wire {

/// A field of a patch: its value, or null if it is not given.
template <class Patch, class Value>
struct IfGiven
{
    Patch& patch;
    Value& value;
};

/// Whether a patch gives a field whose value may be null.
template <class Patch, class Value>
struct IsGiven
{
    Patch& patch;
    Value& value;
};

/// The fields that came after 1.0. `given`: those of a patch; null: the record is whole.
template <class Struct, class Set>
struct Later
{
    Struct& record;
    Set* given;
};

/// The release that all members run at least, as 1.1 sends it: a boolean that is false for 1.0. So a later
/// release arrives as 1.1.
template <class Value>
struct ReleaseFlag
{
    Value& release;
};

/// The level of that release, after its ReleaseFlag. A release that this one does not know arrives as this
/// one.
template <class Value>
struct LaterRelease
{
    Value& release;
};

// clang-format off
template <class Value> LaterRelease<Value> laterRelease(Value& release) { return {release}; }
template <class Value> ReleaseFlag<Value> releaseFlag(Value& release) { return {release}; }
template <class Patch, class Value> IfGiven<Patch, Value> ifGiven(Patch& patch, Value& value) { return {patch, value}; }
template <class Patch, class Value> IsGiven<Patch, Value> isGiven(Patch& patch, Value& value) { return {patch, value}; }
template <class Struct, class Set> Later<Struct, Set> later(Struct& record, Set* given) { return {record, given}; }
template <class Struct> Later<Struct, messaging::FieldSet> later(Struct& record) { return {record, nullptr}; }
// clang-format on

inline void parts(Out& out, const ReleaseFlag<const Release>& flag)
{
    out.item(flag.release >= Release::V1_1);
}

inline void parts(In& in, ReleaseFlag<Release>& flag)
{
    flag.release = in.cbor().boolean() ? Release::V1_1 : Release::V1_0;
}

inline void parts(Out& out, const LaterRelease<const Release>& later)
{
    out.item(std::uint64_t{levelOf(later.release)});
}

inline void parts(In& in, LaterRelease<Release>& later)
{
    const std::uint64_t level = std::min<std::uint64_t>(in.cbor().unsignedInteger(), levelOf(thisRelease));
    later.release = formatsAt(static_cast<std::uint8_t>(level)).release;
}

template <class Patch, class Value>
void parts(Out& out, const IfGiven<Patch, Value>& field)
{
    field.patch.gives(field.value) ? out.item(field.value) : out.cbor().null();
}

template <class Patch, class Value>
void parts(In& in, IfGiven<Patch, Value>& field)
{
    if (in.cbor().skipNull())
        return;
    in.item(field.value);
    field.patch.give(field.value);
}

template <class Patch, class Value>
void parts(Out& out, const IsGiven<Patch, Value>& field)
{
    out.item(field.patch.gives(field.value));
}

template <class Patch, class Value>
void parts(In& in, IsGiven<Patch, Value>& field)
{
    if (in.cbor().boolean())
        field.patch.give(field.value);
}

template <class Struct, class Set>
void parts(Out& out, const Later<Struct, Set>& fields)
{
    const messaging::RecordView record(fields.record);
    writeFields(out.cbor(), record,
                (fields.given != nullptr ? *fields.given : record.setFields()) &
                    fieldsAfter(Release::V1_0, Struct::table));
}

template <class Struct, class Set>
void parts(In& in, Later<Struct, Set>& fields)
{
    const messaging::FieldSet read = messaging::readFields(in.cbor(), fields.record);
    if (fields.given != nullptr)
        *fields.given |= read;
}

void parts(auto& io, A<messaging::QueueRule> auto& v)
{
    record(io, v.lease, v.attempts, v.backoff, v.deadHold, v.paused, v.concurrency, v.rate, v.ratePeriod,
           v.maxTime, v.keepDone, v.filter, later(v));
}

void parts(auto& io, A<queues::EndpointChange> auto& v)
{
    record(io, later(v.settings.values, &v.settings.given), v.firstSecret, v.overlap, v.dropsUnmatched);
}

void parts(auto& io, A<messaging::Patch<messaging::Group>> auto& v)
{
    record(io, later(v.values, &v.given));
}

void parts(auto& io, A<queues::ChangeQueue> auto& v)
{
    auto& rule = v.rule.values;
    const auto of = [&v](auto& field) { return ifGiven(v.rule, field); };
    record(io, v.queue, of(rule.lease), of(rule.attempts), of(rule.backoff), of(rule.deadHold),
           of(rule.paused), of(rule.concurrency), of(rule.rate), of(rule.ratePeriod), of(rule.maxTime),
           isGiven(v.rule, rule.keepDone), rule.keepDone, isGiven(v.rule, rule.filter), rule.filter,
           v.fromFirst, later(rule, &v.rule.given), v.endpoint, v.group);
}

void parts(auto& io, A<queues::NewSchedule> auto& v)
{
    record(io, v.settings.cron, v.settings.timezone, v.settings.skipsMissed, v.message, later(v.settings));
}

void parts(auto& io, A<AmendToken> auto& v)
{
    auto& token = v.terms.values;
    const auto of = [&v](auto& field) { return ifGiven(v.terms, field); };
    record(io, v.name, of(token.grants), of(token.idSpace), of(token.limits.rate),
           of(token.limits.connections), of(token.limits.subscriptions), of(token.limits.queues), v.lifetime,
           v.secret, v.overlap, later(token, &v.terms.given));
}

void parts(auto& io, A<ChangeHook> auto& v)
{
    auto& hook = v.settings.values;
    const auto of = [&v](auto& field) { return ifGiven(v.settings, field); };
    record(io, v.name, v.removes, v.credential, v.from, v.to, of(hook.secret), v.overlap, of(hook.header),
           of(hook.hash), of(hook.idFrom), of(hook.keyFrom), of(hook.url), later(hook, &v.settings.given));
}

} // namespace dsmsg::replica::wire
