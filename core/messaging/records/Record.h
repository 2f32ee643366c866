// SPDX-License-Identifier: GPL-3.0-or-later
//
// A record is a struct with a table of its fields. The table is data: one codec reads it for the log, the
// state and the links (Record.cpp), one for JSON (api/json/RecordJson.h), and one for OpenAPI.
//
// To add a field, add a member to the struct and a row to its table, with the next tag and the release that
// adds it. The gate between releases (replica/Levels.h) then refuses the field until all members know it.
#pragma once

#include <bitset>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "core/base/Cbor.h"
#include "core/base/Clock.h"
#include "core/base/Ids.h"
#include "core/base/Releases.h"

namespace dsmsg::messaging {

class TopicFilter;
struct Grant;
struct Hook;
struct Message;
struct PreviousSecret;

/// The member that holds a field, for each type that a field may have.
using FieldValue =
    std::variant<bool*, std::uint32_t*, std::uint64_t*, Seq*, Duration*, std::optional<Duration>*, UnixTime*,
                 std::optional<UnixTime>*, std::string*, std::optional<std::string>*, std::vector<Duration>*,
                 std::vector<std::string>*, std::optional<TopicFilter>*, std::vector<Grant>*,
                 std::optional<std::uint32_t>*, std::optional<PreviousSecret>*, std::optional<Hook>*,
                 Message*>;

template <class Struct, class Member>
Struct* ownerOf(Member Struct::*, void* record)
{
    return static_cast<Struct*>(record);
}

/// A Field::in for the member `First`, or for one that is nested in it.
template <auto First, auto... Nested>
FieldValue member(void* record)
{
    return &((ownerOf(First, record)->*First).*....*Nested);
}

/// The values that a client may give, and how they are shown. See Forms.h for the usual ones.
struct Form
{
    std::uint64_t least = 0;     ///< the minimum of a number, or of a duration in microseconds
    std::uint64_t most = 0;      ///< the maximum; for a text in bytes, where 0 is the limit for names
    std::string_view expected{}; ///< the range in words, after "must be"; empty: the type says enough
    bool mayBeZero = false;      ///< 0 is allowed although it is below `least`
    bool isNullIfUnset = false;  ///< 0 or an empty text is shown as null
    bool isBinary = false;       ///< a text that need not be UTF-8
    std::string_view choices{};  ///< words separated by "|"; for a bool, those for false and true
    std::size_t textsMax = 256;  ///< in a list
};

/// What clients do with a field.
enum class Use : std::uint8_t
{
    Nothing,
    Give,
    See,
    Both
};

struct Field
{
    std::uint8_t tag = 0;  ///< from 1 on, without gaps; never reused
    std::string_view name; ///< in JSON; "outer.inner" for a member of a nested object
    FieldValue (*in)(void* record) = nullptr;
    Form form{};
    Use use = Use::Nothing;
    Release since = Release::V0_1;
    std::string_view description{};

    bool isGiven() const { return use == Use::Give || use == Use::Both; }
    bool isShown() const { return use == Use::See || use == Use::Both; }
};

struct ArrayForm;

struct Table
{
    std::span<const Field> fields;          ///< in the order in which clients see them
    const void* (*defaults)() = nullptr;    ///< see defaultsOf()
    const ArrayForm* array = nullptr;       ///< how the releases up to 1.0 encode it; null: they do not
    bool (*isSound)(const void*) = nullptr; ///< validates the constraints between fields after decoding
};

template <class Struct>
const void* defaultsOf()
{
    static const Struct blank{};
    return &blank;
}

/// A set of fields: bit n stands for the field with tag n.
using FieldSet = std::bitset<64>;

/// Any struct with a `static const Table table`, for reading.
class RecordView
{
public:
    RecordView(const Table& table, const void* record)
        : table_(&table)
        , record_(record)
    {
    }
    template <class Struct>
    requires requires { Struct::table; }
    RecordView(const Struct& record) // NOLINT(google-explicit-constructor)
        : RecordView(Struct::table, &record)
    {
    }

    const Table& fieldTable() const { return *table_; }
    std::span<const Field> fields() const { return table_->fields; }
    /// Points to the member that holds `field`. Only a RecordRef may write through the result.
    FieldValue operator[](const Field& field) const { return field.in(const_cast<void*>(record_)); }
    /// The fields that differ from their defaults.
    FieldSet setFields() const;
    /// The tag of the field that this member holds.
    std::uint8_t tagOf(const void* member) const;
    bool isSound() const { return table_->isSound == nullptr || table_->isSound(record_); }

private:
    const Table* table_;
    const void* record_;
};

/// A writable RecordView.
class RecordRef : public RecordView
{
public:
    RecordRef(const Table& table, void* record)
        : RecordView(table, record)
    {
    }
    template <class Struct>
    requires(requires { Struct::table; } && !std::is_const_v<Struct>)
        RecordRef(Struct& record) // NOLINT(google-explicit-constructor)
        : RecordView(record)
    {
    }
};

/// The fields that `release` does not know.
FieldSet fieldsAfter(Release release, const Table& table);
Need needOf(const Table& table, const FieldSet& fields);
/// The release that the record needs, including its nested records.
Need needOf(RecordView record);
void copyFields(RecordView from, const FieldSet& fields, RecordRef to);

/// Writes the record's one valid encoding: the array of release 1.0 (compat/ArrayForms.h) if 1.0 knows all
/// fields that are set, and otherwise the map of writeFields().
void writeRecord(CborWriter& writer, RecordView record);
/// `record` must start with its defaults. Fails the reader at an unknown tag, or at a value out of bounds.
void readRecord(CborReader& reader, RecordRef record);
template <class Struct>
Struct readRecord(CborReader& reader)
{
    Struct record{};
    readRecord(reader, record);
    return record;
}

/// Writes `fields` as a CBOR map from tags to values.
void writeFields(CborWriter& writer, RecordView record, const FieldSet& fields);
/// Reads the map of writeFields() into `record`, and returns which fields it had.
FieldSet readFields(CborReader& reader, RecordRef record);

/// A change to some fields of a record.
template <class Struct>
struct Patch
{
    Struct values{};
    FieldSet given{};

    /// Whether the patch sets `member`, which must be a member of `values`.
    bool gives(const auto& member) const { return given[RecordView(values).tagOf(&member)]; }
    void give(const auto& member) { given.set(RecordView(values).tagOf(&member)); }
    template <class Value>
    void set(Value Struct::*member, std::type_identity_t<Value> value)
    {
        give(values.*member = std::move(value));
    }
    Struct appliedTo(Struct record) const
    {
        copyFields(values, given, record);
        return record;
    }
    Need need() const { return needOf(Struct::table, given); }
};

} // namespace dsmsg::messaging
