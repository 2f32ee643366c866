// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/RecordJson.h"

#include "core/api/json/FilterReader.h"
#include "core/api/json/Seconds.h"
#include "core/messaging/Token.h"
#include "core/messaging/records/Forms.h"

namespace dsmsg::api {

using messaging::Grant;

namespace {

template <class Value>
concept OptionalScalar =
    std::same_as<Value, Duration> || std::same_as<Value, std::string> || std::same_as<Value, std::uint32_t>;

/// Reads the JSON of one field.
struct FieldReader
{
    const messaging::Field& field;
    const HttpLimits& limits;

    Refusal mustBe(std::string_view expected) const
    {
        const auto [outer, name] = splitName(field);
        const std::string where = outer.empty() ? "" : " in " + std::string(outer);
        return {400, std::string(name) + where + " must be " + std::string(expected)};
    }
    std::optional<Refusal> checkRange(std::optional<std::uint64_t> number) const
    {
        const messaging::Form& form = field.form;
        if (number && (*number >= form.least || (*number == 0 && form.mayBeZero)) && *number <= form.most)
            return std::nullopt;
        return mustBe(form.expected);
    }
    /// `word` must be among the field's choices, if it has any.
    std::optional<Refusal> checkChoice(std::string_view word) const
    {
        const std::vector<std::string_view> words = choicesOf(field.form);
        if (words.empty() || std::ranges::find(words, word) != words.end())
            return std::nullopt;
        return mustBe(inWords(words, "\""));
    }

    std::optional<Refusal> read(const JsonValue& json, bool& value) const
    {
        if (field.form.choices.empty()) {
            value = json.raw == "true";
            return json.kind == JsonKind::Boolean ? std::nullopt : std::optional(mustBe("true or false"));
        }
        const auto word = json.kind == JsonKind::String ? decodeString(json.raw) : std::nullopt;
        value = word == choicesOf(field.form).back();
        return checkChoice(word.value_or(""));
    }
    template <std::unsigned_integral Number>
    std::optional<Refusal> read(const JsonValue& json, Number& value) const
    {
        const auto number = decodeCounter(json.raw);
        value = static_cast<Number>(number.value_or(0));
        return checkRange(number);
    }
    std::optional<Refusal> read(const JsonValue& json, Seq& value) const { return read(json, value.value); }
    std::optional<Refusal> read(const JsonValue& json, Duration& value) const
    {
        const auto duration = decodeDouble(json.raw) == 0.0 ? Duration::zero() : readDuration(json);
        value = duration.value_or(Duration());
        return checkRange(duration ? std::optional(static_cast<std::uint64_t>(value.count())) : std::nullopt);
    }
    std::optional<Refusal> read(const JsonValue& json, std::string& value) const
    {
        const std::size_t bytesMax = field.form.most != 0 ? field.form.most : limits.nameBytesMax;
        if (auto refusal = readText(field.name, json, bytesMax, value))
            return refusal;
        return checkChoice(value);
    }
    std::optional<Refusal> read(const JsonValue& json, std::optional<messaging::TopicFilter>& value) const
    {
        return readFilter(json, value);
    }
    std::optional<Refusal> read(const JsonValue& json, std::vector<Duration>& values) const
    {
        bool isSound = json.kind == JsonKind::Array;
        values.clear();
        if (isSound) {
            forEachElement(json.raw, [&](const JsonValue& element) {
                return isSound = !read(element, values.emplace_back()) &&
                                 values.size() <= messaging::forms::pausesMax;
            });
        }
        return isSound ? std::nullopt : std::optional(mustBe(field.form.expected));
    }
    std::optional<Refusal> read(const JsonValue& json, std::vector<std::string>& texts) const
    {
        std::optional<Refusal> refusal;
        if (json.kind == JsonKind::Array) {
            forEachElement(json.raw, [&](const JsonValue& element) {
                refusal = read(element, texts.emplace_back());
                return !refusal && texts.size() <= field.form.textsMax;
            });
        }
        if (json.kind != JsonKind::Array || texts.size() > field.form.textsMax)
            return mustBe("a list of at most " + std::to_string(field.form.textsMax) + " strings");
        return refusal;
    }
    std::optional<Refusal> read(const JsonValue& json, std::vector<Grant>& grants) const
    {
        std::optional<Refusal> refusal;
        const auto add = [&](const JsonValue& element) {
            const auto text = element.kind == JsonKind::String ? decodeString(element.raw) : std::nullopt;
            const auto grant = messaging::readGrant(text.value_or(""));
            if (!text)
                refusal = mustBe(R"(a list of rights, such as ["send:orders"])");
            else if (!grant)
                refusal = Refusal{400, grant.error().text};
            else if (grant->names.size() > limits.nameBytesMax)
                refusal = Refusal{400, "a name in allow is longer than " +
                                           std::to_string(limits.nameBytesMax) + " bytes"};
            else
                grants.push_back(*grant);
            return !refusal;
        };
        if (json.kind != JsonKind::Array)
            return mustBe(R"(a list of rights, such as ["send:orders"])");
        forEachElement(json.raw, add);
        return refusal;
    }
    template <OptionalScalar Value>
    std::optional<Refusal> read(const JsonValue& json, std::optional<Value>& value) const
    {
        return json.missing() ? std::nullopt : read(json, value.emplace());
    }
};

/// A member of a body, and where its value goes.
struct BodyMember
{
    std::string_view name;
    const Target* target = nullptr;
    const messaging::Field* field = nullptr; ///< null: the member is a nested object
};

/// The members that the targets have in the object `outer`, or in the body itself.
std::vector<BodyMember> membersIn(std::string_view outer, std::span<const Target> targets)
{
    std::vector<BodyMember> members;
    for (const Target& target : targets) {
        for (const messaging::Field& field : target.record.fields()) {
            const auto [place, name] = splitName(field);
            if (field.isGiven() && place == outer)
                members.push_back({name, &target, &field});
            else if (field.isGiven() && outer.empty() && (members.empty() || members.back().name != place))
                members.push_back({place, &target});
        }
    }
    return members;
}

std::optional<Refusal> readField(const JsonValue& json, const BodyMember& member, const HttpLimits& limits)
{
    const FieldReader reader{*member.field, limits};
    const auto read = [&](auto* value) -> std::optional<Refusal> {
        if (json.missing() && !requires { value->has_value(); })
            return std::nullopt;
        if (member.target->given != nullptr)
            member.target->given->set(member.field->tag);
        if constexpr (requires { reader.read(json, *value); })
            return reader.read(json, *value);
        DSMSG_ASSERT(false, "clients cannot give a field of this type");
        return std::nullopt;
    };
    return std::visit(read, member.target->record[*member.field]);
}

std::optional<Refusal> readObject(std::string_view text, std::string_view outer, const HttpLimits& limits,
                                  std::span<const Target> targets, Names others,
                                  std::span<JsonValue> otherValues)
{
    const std::vector<BodyMember> members = membersIn(outer, targets);
    std::vector<std::string_view> names;
    std::ranges::transform(members, std::back_inserter(names), &BodyMember::name);
    names.insert(names.end(), others.begin(), others.end());
    std::vector<JsonValue> values(names.size());
    auto refusal = readArguments(text, limits, names, values);
    std::ranges::copy(std::span(values).last(others.size()), otherValues.begin());
    for (std::size_t i = 0; i < members.size() && !refusal; ++i) {
        const BodyMember& member = members[i];
        if (member.field != nullptr && values[i].kind != JsonKind::Absent)
            refusal = readField(values[i], member, limits);
        else if (values[i].kind == JsonKind::Object)
            refusal = readObject(values[i].raw, member.name, limits, {member.target, 1}, {}, {});
        else if (!values[i].missing())
            refusal = Refusal{400, std::string(member.name) + " must be an object, such as {\"" +
                                       std::string(membersIn(member.name, targets).front().name) + "\":100}"};
    }
    return refusal;
}

/// Writes the JSON of one field.
struct FieldWriter
{
    JsonWriter& json;
    std::string_view name;
    const messaging::Form& form;

    void write(bool value) const
    {
        const std::vector<std::string_view> words = choicesOf(form);
        words.empty() ? json.field(name, value) : json.field(name, value ? words.back() : words.front());
    }
    void write(const std::optional<messaging::TopicFilter>& filter) const
    {
        if (filter)
            json.field(name, filter->text());
    }
    template <class Value>
    void write(const std::vector<Value>& values) const
    {
        json.key(name).beginArray();
        for (const Value& value : values) {
            if constexpr (std::is_same_v<Value, Grant>)
                json.value(toText(value));
            else
                json.value(value);
        }
        json.endArray();
    }
    template <class Value>
    void write(const Value& value) const
    {
        if constexpr (std::is_same_v<Value, messaging::Message> || requires { Value::value_type::table; })
            DSMSG_ASSERT(false, "clients cannot see a field of this type");
        else
            form.isNullIfUnset&& value == Value() ? json.key(name).null() : json.field(name, value);
    }
};

} // namespace

std::pair<std::string_view, std::string_view> splitName(const messaging::Field& field)
{
    const std::size_t dot = field.name.find('.');
    return {field.name.substr(0, dot == std::string_view::npos ? 0 : dot), field.name.substr(dot + 1)};
}

std::vector<std::string_view> choicesOf(const messaging::Form& form)
{
    std::vector<std::string_view> choices;
    for (std::size_t at = 0; !form.choices.empty() && at <= form.choices.size();
         at += choices.back().size() + 1)
        choices.push_back(form.choices.substr(at, form.choices.find('|', at) - at));
    return choices;
}

std::optional<Refusal> readRecords(std::string_view body, const HttpLimits& limits,
                                   std::initializer_list<Target> targets, Names others,
                                   std::span<JsonValue> otherValues)
{
    return readObject(body, {}, limits, targets, others, otherValues);
}

std::optional<Refusal> readList(std::string_view body, const HttpLimits& limits, std::string_view name,
                                std::size_t most,
                                const std::function<std::optional<Refusal>(std::string_view)>& read)
{
    JsonValue list;
    auto refusal = readArguments(body, limits, {&name, 1}, {&list, 1});
    std::size_t count = 0;
    if (!refusal && list.kind == JsonKind::Array) {
        forEachElement(list.raw, [&](const JsonValue& element) {
            if (refusal = read(element.raw); refusal)
                refusal->reason.insert(0, std::string(name) + '[' + std::to_string(count) + "]: ");
            return ++count <= most && !refusal;
        });
    }
    if (!refusal && (count == 0 || count > most))
        return Refusal{400,
                       std::string(name) + " must be a list of 1 to " + std::to_string(most) + " objects"};
    return refusal;
}

void writeMembers(JsonWriter& json, messaging::RecordView record)
{
    std::string_view open;
    for (const messaging::Field& field : record.fields()) {
        if (!field.isShown())
            continue;
        const auto [outer, name] = splitName(field);
        if (outer != open && !open.empty())
            json.endObject();
        if (std::exchange(open, outer) != outer && !outer.empty())
            json.key(outer).beginObject();
        const FieldWriter writer{json, name, field.form};
        std::visit([&](const auto* value) { writer.write(*value); }, record[field]);
    }
    if (!open.empty())
        json.endObject();
}

} // namespace dsmsg::api
