// SPDX-License-Identifier: GPL-3.0-or-later
//
// A client's frame as JSON. The whole text is validated first and the array of messages walked a second time:
// a publisher may write `messages` before `type`.
#include <array>

#include "core/api/json/ArgumentReader.h"
#include "core/api/ws/ClientFrame.h"
#include "core/base/Json.h"

namespace dsmsg::api {

// A namespace of its own: the readers of other formats have the same names for their members.
namespace json_frame {
namespace {

enum Member : std::size_t
{
    Type,
    Ref,
    Sub,
    Credit,
    N,
    Ack,
    Order,
    After,
    Sender,
    Recipient,
    Filter,
    Cluster,
    Consistency,
    Messages,
    Message,
    MemberCount
};
constexpr std::array<std::string_view, MemberCount> memberNames{
    "type",   "ref",       "sub",    "credit",     "n",           "ack",      "order",  "after",
    "sender", "recipient", "filter", "cluster_id", "consistency", "messages", "message"};

class FieldReader
{
public:
    FieldReader(const std::array<JsonValue, MemberCount>& values, FrameFields& fields)
        : values_(values)
        , fields_(fields)
    {
    }

    void number(Member member, std::optional<std::uint64_t>& out)
    {
        const JsonValue& value = values_[member];
        if (value.missing())
            return;
        if (value.kind == JsonKind::Number)
            out = decodeCounter(value.raw);
        if (!out)
            complain(member, " must be a whole number, not negative");
    }

    void text(Member member, std::optional<std::string>& out)
    {
        const JsonValue& value = values_[member];
        if (value.missing())
            return;
        if (value.kind == JsonKind::String)
            out = decodeString(value.raw);
        if (!out)
            complain(member, " must be a string");
    }

    void complain(Member member, std::string_view what)
    {
        if (fields_.problem.empty())
            fields_.problem = std::string(memberNames[member]).append(what);
    }

private:
    const std::array<JsonValue, MemberCount>& values_;
    FrameFields& fields_;
};

void readMessages(const std::array<JsonValue, MemberCount>& values, FieldReader& reader,
                  const HttpLimits& limits, std::vector<DraftOrRefusal>&& many, FrameFields& fields)
{
    if (!values[Message].missing()) {
        if (values[Message].kind != JsonKind::Object)
            return reader.complain(Message, " must be an object");
        replica::Draft draft;
        auto refusal = readDraft(values[Message].raw, DraftForm::Sent, limits, draft);
        auto& one = fields.messages.emplace();
        if (refusal)
            one.emplace_back(std::move(*refusal));
        else
            one.emplace_back(std::move(draft));
        return;
    }
    if (values[Messages].missing())
        return;
    if (values[Messages].kind != JsonKind::Array)
        return reader.complain(Messages, " must be an array of messages");
    fields.messages = std::move(many);
}

ClientFrame read(std::string_view text, const HttpLimits& limits)
{
    std::array<JsonValue, MemberCount> values;
    std::vector<DraftOrRefusal> many;
    const ArrayReader array{Messages, [&](std::string_view rest) { return readDrafts(rest, limits, many); }};
    OtherMembers others;
    if (const auto found = readMembers(text, limits.jsonDepthMax, memberNames, values, &others, &array);
        !found)
        return BadFrame{found.error().text, true};
    FrameFields fields;
    for (std::size_t i = 0; i < values.size(); ++i) {
        if (!values[i].missing())
            fields.names.emplace_back(memberNames[i]);
    }
    if (!others.first.empty())
        fields.names.push_back(decodeString(others.first).value_or(std::string(others.first)));
    if (const auto twice = checkMembers({{}, others.repeated}, {}))
        fields.problem = twice->reason;
    FieldReader reader(values, fields);
    reader.text(Type, fields.type);
    reader.number(Ref, fields.ref);
    reader.number(Sub, fields.sub);
    reader.number(Credit, fields.credit);
    reader.number(N, fields.n);
    reader.text(Ack, fields.ack);
    reader.text(Order, fields.order);
    reader.text(Sender, fields.sender);
    reader.text(Recipient, fields.recipient);
    reader.text(Filter, fields.filter);
    reader.text(Cluster, fields.clusterId);
    reader.text(Consistency, fields.consistency);
    if (values[After].kind == JsonKind::Number)
        fields.after = std::string(values[After].raw);
    else
        reader.text(After, fields.after);
    readMessages(values, reader, limits, std::move(many), fields);
    return interpret(std::move(fields), limits);
}

} // namespace
} // namespace json_frame

ClientFrame readJsonFrame(std::string_view text, const HttpLimits& limits)
{
    return json_frame::read(text, limits);
}

} // namespace dsmsg::api
