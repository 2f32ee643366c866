// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/Properties.h"

#include <algorithm>
#include <cmath>

template class dsmsg::Boxed<dsmsg::messaging::JobOptions>;

namespace dsmsg::messaging {

namespace {

// For each type of a property: its size, its encoding, and its decoding with and without a copy.

std::size_t textBytes(const std::string& text)
{
    return text.size();
}

std::size_t textBytes(const Headers& headers)
{
    std::size_t bytes = 0;
    for (const auto& [name, text] : headers)
        bytes += name.size() + text.size();
    return bytes;
}

template <class Value>
std::size_t textBytes(const std::optional<Value>&)
{
    return 0;
}

std::size_t textBytes(const Boxed<JobOptions>& options)
{
    if (!options)
        return 0;
    std::size_t bytes = options->unique.size() + options->name.size() + options->ref.size() +
                        options->summary.size() + options->links.size() + options->flow.size();
    for (const std::string& id : options->after)
        bytes += id.size();
    return bytes;
}

std::size_t textBytes(bool /*flag*/)
{
    return 0;
}

void put(CborWriter& writer, bool flag)
{
    writer.boolean(flag);
}

void put(CborWriter& writer, const std::optional<Duration>& duration)
{
    writer.integer(duration.value_or(Duration()).count());
}

void put(CborWriter& writer, const std::optional<UnixTime>& time)
{
    writer.integer(time.value_or(UnixTime()).time_since_epoch().count());
}

void put(CborWriter& writer, const std::optional<std::int8_t>& priority)
{
    writer.integer(priority.value_or(0));
}

void put(CborWriter& writer, const std::string& text)
{
    writer.text(text);
}

void put(CborWriter& writer, const Headers& headers)
{
    writer.map(headers.size());
    for (const auto& [name, text] : headers) {
        writer.text(name);
        writer.text(text);
    }
}

/// Writes the options wrapped in a byte string, so that a PropertiesView can refer to them.
void put(CborWriter& writer, const Boxed<JobOptions>& options)
{
    CborWriter encoded;
    writeRecord(encoded, *options);
    writer.bytes(encoded.buffer());
}

/// Returns the encoded record.
std::string_view get(CborReader& reader, Boxed<JobOptions>& options)
{
    const std::string_view encoded = reader.bytes();
    CborReader fields(encoded);
    readRecord(fields, options.emplace());
    if (!fields.finished())
        reader.fail();
    return encoded;
}

void get(CborReader& reader, bool& flag)
{
    flag = reader.boolean();
}

void get(CborReader& reader, std::optional<Duration>& duration)
{
    duration = Duration(reader.integer());
    if (duration->count() <= 0 || duration->count() > timeMax)
        reader.fail();
}

void get(CborReader& reader, std::optional<UnixTime>& time)
{
    const std::int64_t microseconds = reader.integer();
    if (microseconds < -timeMax || microseconds > timeMax)
        reader.fail();
    time = UnixTime(Duration(microseconds));
}

void get(CborReader& reader, std::optional<std::int8_t>& priority)
{
    const std::int64_t number = reader.integer();
    if (number < -priorityMax || number > priorityMax)
        reader.fail();
    else if (number != 0)
        priority = static_cast<std::int8_t>(number);
}

void get(CborReader& reader, std::string& text)
{
    text = reader.text();
}

void get(CborReader& reader, Headers& headers)
{
    for (std::uint64_t left = reader.map(); left > 0 && reader.ok(); --left) {
        const std::string_view name = reader.text();
        headers.emplace_back(name, reader.text());
    }
}

std::size_t view(CborReader& reader, std::optional<Duration> Properties::*member, PropertiesView& to)
{
    std::optional<Duration> other;
    get(reader, member == &Properties::ttl ? to.ttl : other);
    return 0;
}

std::size_t view(CborReader& reader, std::optional<UnixTime> Properties::*member, PropertiesView& to)
{
    std::optional<UnixTime> other;
    get(reader, member == &Properties::at ? to.at : other);
    return 0;
}

std::size_t view(CborReader& reader, std::optional<std::int8_t> Properties::*, PropertiesView& to)
{
    std::optional<std::int8_t> priority;
    get(reader, priority);
    to.priority = priority.value_or(0);
    return 0;
}

std::size_t view(CborReader& reader, std::string Properties::*member, PropertiesView& to)
{
    const std::string_view text = reader.text();
    if (member == &Properties::key)
        to.key = text;
    else if (member == &Properties::contentType)
        to.contentType = text;
    else if (member == &Properties::group)
        to.group = text;
    else if (member == &Properties::idSpace)
        to.idSpace = text;
    return text.size();
}

std::size_t view(CborReader& reader, bool Properties::*, PropertiesView& to)
{
    get(reader, to.briefId);
    return 0;
}

std::size_t view(CborReader& reader, Boxed<JobOptions> Properties::*, PropertiesView& to)
{
    Boxed<JobOptions> options;
    to.job = get(reader, options);
    return textBytes(options);
}

std::size_t view(CborReader& reader, Headers Properties::*, PropertiesView&)
{
    std::size_t bytes = 0;
    for (std::uint64_t left = reader.map(); left > 0 && reader.ok(); --left) {
        bytes += reader.text().size();
        bytes += reader.text().size();
    }
    return bytes;
}

/// Calls `read(property, member)` before each value of the map. Tags must ascend.
void forEachEncoded(CborReader& reader, const auto& read)
{
    std::uint64_t previous = 0;
    for (std::uint64_t left = reader.map(); left > 0 && reader.ok(); --left) {
        const std::uint64_t tag = reader.unsignedInteger();
        bool known = false;
        forEachProperty([&](const Property& property, auto member) {
            if (property.tag != tag)
                return;
            known = true;
            read(property, member);
        });
        if (!known || tag <= std::exchange(previous, tag))
            reader.fail();
    }
}

} // namespace

bool hasTagged(const Properties& properties)
{
    bool has = false;
    forEachProperty([&](const Property& property, auto member) {
        has = has || (property.isTagged() && isSet(properties.*member));
    });
    return has;
}

Need needOf(const Properties& properties)
{
    Need need;
    forEachProperty([&](const Property& property, auto member) {
        if (property.since > Release::V1_0 && isSet(properties.*member))
            need.add({property.since, property.name});
    });
    if (properties.job &&
        (properties.job->hasLabels() || properties.hasPredecessors() || properties.job->hasFlowOptions()))
        need.add(needOf(RecordView(*properties.job)));
    return need;
}

void dropLabels(Properties& properties)
{
    Boxed<JobOptions>& job = properties.job;
    if (!job || job->hasOnlyLabels())
        return job.reset();
    for (std::string* label : {&job->name, &job->ref, &job->summary})
        label->clear();
}

std::size_t taggedBytes(const Properties& properties)
{
    std::size_t bytes = 0;
    forEachProperty([&](const Property& property, auto member) {
        bytes += property.isTagged() ? textBytes(properties.*member) : 0;
    });
    return bytes;
}

JobOptions jobOptionsIn(const PropertiesView& view)
{
    CborReader reader(view.job);
    return readRecord<JobOptions>(reader);
}

void writeProperties(CborWriter& writer, const Properties& properties)
{
    std::size_t count = 0;
    forEachProperty([&](const Property&, auto member) { count += isSet(properties.*member) ? 1U : 0U; });
    writer.map(count);
    forEachProperty([&](const Property& property, auto member) {
        if (!isSet(properties.*member))
            return;
        writer.unsignedInteger(property.tag);
        put(writer, properties.*member);
    });
}

Properties readProperties(CborReader& reader)
{
    Properties properties;
    forEachEncoded(reader, [&](const Property&, auto member) { get(reader, properties.*member); });
    return properties;
}

PropertiesView viewProperties(CborReader& reader, std::string_view data)
{
    PropertiesView properties;
    const std::size_t begin = reader.position();
    forEachEncoded(reader, [&](const Property& property, auto member) {
        const std::size_t bytes = view(reader, member, properties);
        properties.bytes += property.isTagged() ? bytes : 0;
    });
    properties.encoded = data.substr(begin, reader.position() - begin);
    return properties;
}

} // namespace dsmsg::messaging
