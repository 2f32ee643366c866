// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads a client's CBOR frame in one pass. A member of the wrong type is skipped and reported, so that only
// its message is refused. Malformed CBOR makes the whole frame invalid.
#include <array>
#include <cmath>

#include "core/api/json/ArgumentReader.h"
#include "core/api/json/DraftReader.h"
#include "core/api/json/Seconds.h"
#include "core/api/ws/ClientFrame.h"
#include "core/base/Cbor.h"
#include "core/base/Json.h"
#include "core/base/JsonWriter.h"
#include "core/base/Utf8Prefix.h"

namespace dsmsg::api {

namespace {

using Kind = CborReader::Kind;

/// Reads values of a wanted type; another type is passed over and complained about, once.
class FieldReader
{
public:
    FieldReader(CborReader& cbor, std::uint32_t depthMax)
        : cbor_(cbor)
        , depthMax_(depthMax)
    {
    }

    template <class Read>
    void pairs(Read read)
    {
        const std::uint64_t count = cbor_.map();
        for (std::uint64_t i = 0; i < count && cbor_.ok(); ++i)
            read(cbor_.text());
    }

    /// Leaves `out` alone when the value is null.
    void text(std::string_view name, std::string& out)
    {
        if (!expect(name, Kind::Text, " must be a string"))
            return;
        out = cbor_.text();
        if (!isUtf8(out))
            complain(name, " must be UTF-8");
    }
    void text(std::string_view name, std::optional<std::string>& out)
    {
        if (cbor_.peek() != Kind::Null)
            text(name, out.emplace());
        else
            cbor_.skipNull();
    }
    void number(std::string_view name, std::optional<std::uint64_t>& out)
    {
        if (expect(name, Kind::Unsigned, " must be a whole number, not negative"))
            out = cbor_.unsignedInteger();
    }
    std::optional<UnixTime> seconds(std::string_view name)
    {
        const Kind kind = cbor_.peek();
        const bool number = kind == Kind::Unsigned || kind == Kind::Negative || kind == Kind::Real;
        if (!expect(name, number ? kind : Kind::Real, " must be a finite number of seconds"))
            return std::nullopt;
        const double value = cbor_.number();
        if (!std::isfinite(value)) {
            complain(name, " must be a finite number of seconds");
            return std::nullopt;
        }
        return timeFromSeconds(value);
    }
    /// False: null, or something else, which is passed over.
    bool expect(std::string_view name, Kind wanted, std::string_view complaint)
    {
        if (cbor_.peek() == wanted)
            return true;
        if (!cbor_.skipNull()) {
            complain(name, complaint);
            pass();
        }
        return false;
    }
    void complain(std::string_view name, std::string_view what)
    {
        if (problem_.empty())
            problem_ = std::string(utf8Prefix(name, 32)).append(what);
    }
    /// Passes over the value of an unknown member.
    void refuse(std::string_view why)
    {
        complain({}, why);
        pass();
    }
    void pass() { cbor_.skip(depthMax_); }
    CborReader& cbor() { return cbor_; }
    const std::string& problem() const { return problem_; }

private:
    CborReader& cbor_;
    std::uint32_t depthMax_;
    std::string problem_;
};

void readPayload(FieldReader& fields, const HttpLimits& limits, replica::Draft& draft)
{
    if (fields.cbor().skipNull()) {
        setJsonPayload(draft, "null"); // as in JSON, where null is a value like any other
        return;
    }
    if (!fields.expect("payload", Kind::Bytes, " must be a byte string that holds JSON"))
        return;
    const auto value = readValue(fields.cbor().bytes(), limits.jsonDepthMax);
    if (value)
        setJsonPayload(draft, *value);
    else
        fields.complain("payload", ": " + value.error().text);
}

void readClock(FieldReader& fields, replica::Draft& draft)
{
    if (!fields.expect("clock", Kind::Map, " must be {offset: seconds, error: seconds}"))
        return;
    std::optional<UnixTime> offset;
    std::optional<UnixTime> error;
    fields.pairs([&](std::string_view name) {
        if (name == "offset")
            offset = fields.seconds(name);
        else if (name == "error")
            error = fields.seconds(name);
        else if (!fields.problem().empty())
            fields.pass();
        else
            fields.refuse(
                "clock: " +
                unknownName("member", name, std::array<std::string_view, 2>{"offset", "error"}).reason);
    });
    if (offset && error)
        draft.clock = {offset->time_since_epoch(), error->time_since_epoch()};
    else
        fields.complain("clock", " must be {offset: seconds, error: seconds}");
}

void readProperty(FieldReader& fields, std::string_view name, std::optional<Duration>& out)
{
    const auto seconds = fields.seconds(name);
    if (!seconds)
        return;
    out = durationFromSeconds(std::chrono::duration<double>(seconds->time_since_epoch()).count());
    if (!out)
        fields.complain(name, " must be a positive number of seconds, at most 5e11");
}

void readProperty(FieldReader& fields, std::string_view name, std::optional<UnixTime>& out)
{
    out = fields.seconds(name);
}

void readProperty(FieldReader& fields, std::string_view name, std::optional<std::int8_t>& out)
{
    const Kind kind = fields.cbor().peek();
    const bool isNumber = kind == Kind::Unsigned || kind == Kind::Negative || kind == Kind::Real;
    if (fields.expect(name, isNumber ? kind : Kind::Real, priorityComplaint) &&
        !setPriority(out, fields.cbor().number()))
        fields.complain(name, priorityComplaint);
}

void readProperty(FieldReader& fields, std::string_view name, bool& out)
{
    if (fields.expect(name, Kind::Boolean, " must be true or false"))
        out = fields.cbor().boolean();
}

void readProperty(FieldReader& fields, std::string_view name, std::string& out)
{
    fields.text(name, out);
}

/// Keeps one header more than the limit, which front::completeDraft() reports.
void readHeaderText(FieldReader& fields, std::string_view member, std::string_view name,
                    messaging::Headers& out)
{
    CborReader& cbor = fields.cbor();
    const bool isNumber = cbor.peek() == Kind::Negative || cbor.peek() == Kind::Real;
    std::string text;
    if (cbor.peek() == Kind::Boolean)
        text = cbor.boolean() ? "true" : "false";
    else if (cbor.peek() == Kind::Unsigned)
        text = std::to_string(cbor.unsignedInteger());
    else if (isNumber)
        JsonWriter(text).value(cbor.number());
    else if (fields.expect(member, Kind::Text, headersComplaint))
        text = cbor.text();
    else
        return;
    if (out.size() > messaging::headersMax)
        return;
    if (!isUtf8(name) || !isUtf8(text) ||
        (isNumber && text == "null")) // a number that is not finite is written as "null"
        fields.complain(member, headersComplaint);
    out.emplace_back(name, std::move(text));
}

void readProperty(FieldReader& fields, std::string_view member, messaging::Headers& out)
{
    CborReader& cbor = fields.cbor();
    const bool pairs = cbor.peek() == Kind::Array;
    if (!pairs && !fields.expect(member, Kind::Map, headersComplaint))
        return;
    for (std::uint64_t left = pairs ? cbor.array() : cbor.map(); left > 0 && cbor.ok(); --left) {
        // Items of this entry that are still to be read.
        std::uint64_t items = !pairs ? 2 : cbor.peek() == Kind::Array ? cbor.array() : 1;
        if (items != 2 || cbor.peek() != Kind::Text) {
            fields.complain(member, headersComplaint);
            for (; items > 0 && cbor.ok(); --items)
                fields.pass();
            continue;
        }
        const std::string_view name = cbor.text();
        for (items = !pairs && cbor.peek() == Kind::Array ? cbor.array() : 1; items > 0 && cbor.ok(); --items)
            readHeaderText(fields, member, name, out);
    }
}

/// Copies a text, a number or a boolean. Any other value becomes an empty object, which no option takes.
void copyAsJson(FieldReader& fields, JsonWriter& json)
{
    CborReader& cbor = fields.cbor();
    std::string text;
    switch (cbor.peek()) {
    case Kind::Text:
        fields.text("job", text);
        json.value(text);
        break;
    case Kind::Unsigned:
        json.value(cbor.unsignedInteger());
        break;
    case Kind::Negative:
    case Kind::Real:
        json.value(cbor.number());
        break;
    case Kind::Boolean:
        json.value(cbor.boolean());
        break;
    default:
        json.raw(cbor.peek() == Kind::Null ? "null" : "{}");
        fields.pass();
    }
}

/// Reads the job options by converting them to JSON, so that CBOR and JSON frames get the same checks.
void readJobMember(FieldReader& fields, const HttpLimits& limits, replica::Draft& draft)
{
    CborReader& cbor = fields.cbor();
    if (!fields.expect("job", Kind::Map, jobComplaint))
        return;
    std::string object;
    JsonWriter json(object);
    json.beginObject();
    fields.pairs([&](std::string_view name) {
        json.key(name);
        if (cbor.peek() != Kind::Array)
            return copyAsJson(fields, json);
        json.beginArray();
        for (std::uint64_t left = cbor.array(); left > 0 && cbor.ok(); --left)
            copyAsJson(fields, json);
        json.endArray();
    });
    json.endObject();
    if (const auto refusal = readJobOptions(object, limits, draft))
        fields.complain({}, refusal->reason);
}

/// Reads the property `name` into `draft`. False: no property has that name.
bool readProperty(FieldReader& fields, std::string_view name, const HttpLimits& limits, replica::Draft& draft)
{
    bool known = false;
    messaging::forEachProperty([&](const messaging::Property& property, auto member) {
        if (name.empty() || name != property.name)
            return;
        known = true;
        if constexpr (std::is_same_v<decltype(member), decltype(&messaging::Properties::job)>)
            readJobMember(fields, limits, draft);
        else
            readProperty(fields, name, draft.*member);
    });
    return known;
}

void readDelay(FieldReader& fields, replica::Draft& draft)
{
    const auto seconds = fields.seconds("delay");
    if (seconds && seconds->time_since_epoch() < Duration::zero())
        fields.complain("delay", " must be a number of seconds, 0 or more");
    else if (seconds)
        draft.delay = seconds->time_since_epoch();
}

DraftOrRefusal readMessage(CborReader& cbor, const HttpLimits& limits)
{
    FieldReader fields(cbor, limits.jsonDepthMax);
    if (cbor.peek() != Kind::Map) {
        fields.pass();
        return Refusal{400, "a message must be a map"};
    }
    replica::Draft draft;
    draft.sender = messaging::unnamedSender;
    setJsonPayload(draft, {});
    fields.pairs([&](std::string_view name) {
        if (name == "msg_id")
            fields.text(name, draft.msgId);
        else if (name == "sender")
            fields.text(name, draft.sender);
        else if (name == "recipient")
            fields.text(name, draft.recipient);
        else if (name == "payload")
            readPayload(fields, limits, draft);
        else if (name == "ts")
            draft.ts = fields.seconds(name);
        else if (name == "clock")
            readClock(fields, draft);
        else if (name == "delay")
            readDelay(fields, draft);
        else if (name == "from_job")
            readProperty(fields, name, draft.fromJob);
        else if (name == "keep_first")
            readProperty(fields, name, draft.keepFirst);
        else if (!readProperty(fields, name, limits, draft))
            fields.refuse(fields.problem().empty() ? unknownInMessage(name).reason : std::string());
    });
    if (draft.recipient.empty())
        fields.complain({}, recipientMissing);
    if (!fields.problem().empty())
        return Refusal{400, fields.problem()};
    return draft;
}

void readMessages(FieldReader& fields, const HttpLimits& limits, std::vector<DraftOrRefusal>& out)
{
    if (!fields.expect("messages", Kind::Array, " must be an array of messages"))
        return;
    CborReader& cbor = fields.cbor();
    const std::uint64_t count = cbor.array();
    // One more than allowed is enough to know.
    for (std::uint64_t i = 0; i < count && cbor.ok(); ++i) {
        if (out.size() <= limits.batchMessagesMax)
            out.push_back(readMessage(cbor, limits));
        else
            fields.pass();
    }
}

void readMember(std::string_view name, FieldReader& reader, const HttpLimits& limits, FrameFields& fields)
{
    constexpr std::size_t namesMax = 32; // more than any frame has
    if (reader.cbor().skipNull())
        return;
    if (fields.names.size() < namesMax)
        fields.names.emplace_back(utf8Prefix(name, 64));
    if (name == "type")
        reader.text(name, fields.type);
    else if (name == "ref")
        reader.number(name, fields.ref);
    else if (name == "messages")
        readMessages(reader, limits, fields.messages.emplace());
    else if (name == "message")
        fields.messages.emplace().push_back(readMessage(reader.cbor(), limits));
    else if (name == "ack")
        reader.text(name, fields.ack);
    else if (name == "sub")
        reader.number(name, fields.sub);
    else if (name == "credit")
        reader.number(name, fields.credit);
    else if (name == "n")
        reader.number(name, fields.n);
    else if (name == "order")
        reader.text(name, fields.order);
    else if (name == "sender")
        reader.text(name, fields.sender);
    else if (name == "recipient")
        reader.text(name, fields.recipient);
    else if (name == "filter")
        reader.text(name, fields.filter);
    else if (name == "consistency")
        reader.text(name, fields.consistency);
    else if (name == "cluster_id")
        reader.text(name, fields.clusterId);
    else if (name == "after" && reader.cbor().peek() == Kind::Unsigned)
        fields.after = std::to_string(reader.cbor().unsignedInteger());
    else if (name == "after")
        reader.text(name, fields.after);
    else
        reader.pass();
}

} // namespace

ClientFrame readCborFrame(std::string_view bytes, const HttpLimits& limits)
{
    CborReader cbor(bytes);
    FieldReader reader(cbor, limits.jsonDepthMax);
    FrameFields fields;
    reader.pairs([&](std::string_view name) { readMember(name, reader, limits, fields); });
    if (!cbor.finished())
        return BadFrame{"the frame is not one CBOR map of definite length", true};
    fields.problem = reader.problem();
    return interpret(std::move(fields), limits);
}

} // namespace dsmsg::api
