// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/records/Record.h"

#include "core/messaging/MessageCodec.h"
#include "core/messaging/Token.h"
#include "core/messaging/compat/ArrayForms.h"
#include "core/messaging/records/Forms.h"

namespace dsmsg::messaging {

namespace {

template <class Value>
concept IsRecord = requires
{
    Value::table;
};

/// Writes the value of one field.
struct ValueWriter
{
    CborWriter& writer;
    const Form& form;

    void put(bool value) const { writer.boolean(value); }
    void put(std::uint32_t value) const { writer.unsignedInteger(value); }
    void put(std::uint64_t value) const { writer.unsignedInteger(value); }
    void put(Seq value) const { writer.unsignedInteger(value.value); }
    void put(Duration value) const { writer.integer(value.count()); }
    void put(UnixTime value) const { put(value.time_since_epoch()); }
    void put(const std::string& value) const { form.isBinary ? writer.bytes(value) : writer.text(value); }
    void put(const std::optional<TopicFilter>& value) const { writeFilter(writer, value); }
    void put(const IsRecord auto& value) const { writeRecord(writer, value); }
    void put(const Message& value) const
    {
        CborWriter encoded;
        encodeMessage(encoded, value);
        writer.bytes(encoded.buffer());
    }
    void put(const std::vector<Grant>& grants) const
    {
        writer.array(2 * grants.size());
        for (const Grant& grant : grants) {
            writer.unsignedInteger(static_cast<std::uint64_t>(grant.act));
            writer.text(grant.names);
        }
    }
    template <class Value>
    void put(const std::optional<Value>& value) const
    {
        value ? put(*value) : writer.null();
    }
    template <class Value>
    void put(const std::vector<Value>& values) const
    {
        writer.array(values.size());
        for (const Value& value : values)
            put(value);
    }
};

/// Reads the value of one field. The bounds only keep arithmetic safe, and are wider than those for clients.
struct ValueReader
{
    CborReader& reader;
    const Form& form;

    std::uint64_t number(std::uint64_t most) const
    {
        const std::uint64_t value = reader.unsignedInteger();
        if (value > most)
            reader.fail();
        return std::min(value, most);
    }
    void get(bool& value) const { value = reader.boolean(); }
    void get(std::uint32_t& value) const { value = static_cast<std::uint32_t>(number(UINT32_MAX)); }
    void get(std::uint64_t& value) const { value = reader.unsignedInteger(); }
    void get(Seq& value) const { get(value.value); }
    void get(Duration& value) const
    {
        value = Duration(static_cast<std::int64_t>(number(2 * forms::durationMost)));
    }
    void get(UnixTime& value) const { value = UnixTime(readDuration(reader, timeMax)); }
    void get(std::string& value) const { value = form.isBinary ? reader.bytes() : reader.text(); }
    void get(std::optional<TopicFilter>& value) const { value = readFilter(reader); }
    void get(IsRecord auto& value) const { readRecord(reader, value); }
    void get(Message& value) const
    {
        if (const auto message = decodeMessage(reader.bytes()); message && !message->remnantOf)
            value = message->toMessage();
        else
            reader.fail();
    }
    void get(std::vector<Grant>& grants) const
    {
        const std::uint64_t values = reader.array();
        if (values % 2 != 0)
            reader.fail();
        while (grants.size() < values / 2 && reader.ok())
            grants.push_back({static_cast<Act>(number(actCount - 1)), std::string(reader.text())});
    }
    template <class Value>
    void get(std::optional<Value>& value) const
    {
        reader.skipNull() ? value.reset() : get(value.emplace());
    }
    template <class Value>
    void get(std::vector<Value>& values) const
    {
        values.clear();
        for (std::uint64_t left = reader.array(); left > 0 && reader.ok(); --left)
            get(values.emplace_back());
        if (std::is_same_v<Value, Duration> && values.size() > forms::pausesMax)
            reader.fail();
    }
};

/// Null: the table has no such tag.
const Field* fieldTagged(RecordView record, std::uint64_t tag)
{
    const auto fields = record.fields();
    const auto found = std::ranges::find(fields, tag, &Field::tag);
    return found == fields.end() ? nullptr : &*found;
}

void writeValue(CborWriter& writer, RecordView record, std::size_t tag)
{
    const Field& field = *fieldTagged(record, tag);
    std::visit([&](const auto* value) { ValueWriter{writer, field.form}.put(*value); }, record[field]);
}

void readValue(CborReader& reader, RecordRef record, std::uint64_t tag)
{
    if (const Field* field = fieldTagged(record, tag))
        std::visit([&](auto* value) { ValueReader{reader, field->form}.get(*value); }, record[*field]);
    else
        reader.fail();
}

/// The length of the array that holds these fields; 0: they need a map.
std::size_t arrayLengthFor(const Table& table, FieldSet fields)
{
    if (table.array == nullptr)
        return 0;
    const auto& [lengths, flag] = *table.array;
    fields[std::ranges::max(lengths)] = fields[std::ranges::max(lengths)] || fields[flag];
    fields.reset(flag);
    const auto* const found =
        std::ranges::find_if(lengths, [&](std::size_t length) { return (fields >> (length + 1)).none(); });
    return found == lengths.end() ? 0 : *found;
}

/// Reads a record in its array form (compat/ArrayForms.h). False: no release writes such an array.
bool readArray(CborReader& reader, RecordRef record)
{
    const Table& table = record.fieldTable();
    const std::uint64_t length = reader.array();
    for (std::uint64_t tag = 1; tag <= length && reader.ok(); ++tag)
        readValue(reader, record, tag);
    if (table.array == nullptr || length == 0)
        return false;
    if (table.array->flag != 0 && arrayLengthFor(table, record.setFields()) != length)
        *std::get<bool*>(record[*fieldTagged(record, table.array->flag)]) = true;
    return arrayLengthFor(table, record.setFields()) == length;
}

} // namespace

FieldSet RecordView::setFields() const
{
    const RecordView defaults(*table_, table_->defaults());
    FieldSet set;
    for (const Field& field : fields()) {
        set[field.tag] =
            std::visit([&]<class Value>(Value* own) { return !(*own == *std::get<Value*>(defaults[field])); },
                       (*this)[field]);
    }
    return set;
}

std::uint8_t RecordView::tagOf(const void* member) const
{
    const auto holds = [&](const Field& field) {
        return std::visit([](const void* value) { return value; }, (*this)[field]) == member;
    };
    const auto found = std::ranges::find_if(table_->fields, holds);
    DSMSG_ASSERT(found != table_->fields.end(), "a member of a record has no row in its table");
    return found->tag;
}

FieldSet fieldsAfter(Release release, const Table& table)
{
    FieldSet later;
    for (const Field& field : table.fields)
        later[field.tag] = field.since > release;
    return later;
}

Need needOf(const Table& table, const FieldSet& fields)
{
    Need need;
    for (const Field& field : table.fields) {
        if (fields[field.tag])
            need.add({field.since, field.name});
    }
    return need;
}

Need needOf(RecordView record)
{
    Need need = needOf(record.fieldTable(), record.setFields());
    for (const Field& field : record.fields()) {
        std::visit(
            [&]<class Value>(const Value* value) {
                if constexpr (std::is_same_v<Value, Message> || std::is_same_v<Value, std::vector<Grant>>)
                    need.add(needOf(*value));
                else if constexpr (requires { Value::value_type::table; })
                    need.add(*value ? needOf(**value) : Need());
                if constexpr (std::is_same_v<Value, std::optional<Hook>>)
                    need.add(*value ? needOfHookFrom((*value)->from) : Need());
            },
            record[field]);
    }
    return need;
}

void copyFields(RecordView from, const FieldSet& fields, RecordRef to)
{
    for (const Field& field : from.fields()) {
        if (fields[field.tag])
            std::visit([&]<class Value>(Value* value) { *std::get<Value*>(to[field]) = *value; },
                       from[field]);
    }
}

void writeFields(CborWriter& writer, RecordView record, const FieldSet& fields)
{
    writer.map(fields.count());
    for (std::size_t tag = 1; tag < fields.size(); ++tag) {
        if (!fields[tag])
            continue;
        writer.unsignedInteger(tag);
        writeValue(writer, record, tag);
    }
}

FieldSet readFields(CborReader& reader, RecordRef record)
{
    FieldSet fields;
    std::uint64_t previous = 0;
    for (std::uint64_t left = reader.map(); left > 0 && reader.ok(); --left) {
        const std::uint64_t tag = reader.unsignedInteger();
        readValue(reader, record, tag > std::exchange(previous, tag) ? tag : 0);
        if (reader.ok())
            fields.set(tag);
    }
    return fields;
}

void writeRecord(CborWriter& writer, RecordView record)
{
    const FieldSet fields = record.setFields();
    const std::size_t length = arrayLengthFor(record.fieldTable(), fields);
    if (length == 0)
        return writeFields(writer, record, fields);
    writer.array(length);
    for (std::size_t tag = 1; tag <= length; ++tag)
        writeValue(writer, record, tag);
}

void readRecord(CborReader& reader, RecordRef record)
{
    bool isAsWritten = false;
    if (reader.peek() == CborReader::Kind::Map) {
        const FieldSet fields = readFields(reader, record);
        isAsWritten = fields == record.setFields() && arrayLengthFor(record.fieldTable(), fields) == 0;
    } else {
        isAsWritten = readArray(reader, record);
    }
    if (!isAsWritten || !record.isSound())
        reader.fail();
}

} // namespace dsmsg::messaging
