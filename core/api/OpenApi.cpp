// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/OpenApi.h"

#include <algorithm>
#include <array>
#include <map>
#include <vector>

#include "core/base/Assert.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api {

namespace {

/// A parameter or a member of a body, which means the same wherever it is taken. Where it means something
/// else inside another one, it has a second entry, as "results.lease".
struct Word
{
    std::string_view name;
    std::string_view type; ///< of JSON; empty: any; or the texts that there are, as "in|out"
    std::string_view meaning;
    std::string_view element = {}; ///< the type of an array's elements
    std::string_view members = {}; ///< of the object, or of each element; a path stands for those of its POST
};

constexpr std::array vocabulary{
    Word{"ack", "leader|quorum|all", "whose disks must have the message before the answer"},
    Word{"action", "add|remove|promote|demote", "what to do with the member"},
    Word{"after", "string", "only what follows this position"},
    Word{"allow", "array", "rights, such as \"send:orders\"", "string"},
    Word{"at", "number", "when a queue may hand it out, in seconds since the Unix epoch"},
    Word{"attempts", "integer", "after so many failed ones a message is dead; 0: never"},
    Word{"backoff", "array", "seconds to wait after the first failed attempt, the second, ...", "number"},
    Word{"before", "integer", "only what precedes this position, newest first"},
    Word{"candidate_id", "string", "who asks for the vote"},
    Word{"changes", "array", "several changes of members in one step", "object",
         "action id url role incarnation replaces"},
    Word{"clock", "object", "offset and error of the sender's clock, in seconds", "", "offset error"},
    Word{"cluster_id", "string", "the cluster that the position is of"},
    Word{"consistency", "local|leader|linearizable", "how fresh the answer must be"},
    Word{"credit", "integer", "messages that the node may send"},
    Word{"delay", "number", "seconds until a queue may hand it out"},
    Word{"direction", "in|out|both", "which way of the links; whether a bridge leads in or out"},
    Word{"do", "done|extend|return|retry|dead", "what has become of the message"},
    Word{"engine", "string", "where a bridge leads, such as \"postgresql\""},
    Word{"entries", "array", "of Raft's log", "object", "term index kind data"},
    Word{"entries.data", "string", "the command, in base64"},
    Word{"entries.index", "integer", "its place in the log"},
    Word{"entries.kind", "command|noop", "of the entry"},
    Word{"error", "number", "the greatest error of the offset, in seconds"},
    Word{"every_ms", "integer", "milliseconds between two samples"},
    Word{"expires_in", "number", "seconds until the token ends"},
    Word{"failures", "integer", "since the last report of the bridge"},
    Word{"for_s", "number", "seconds until the fault heals"},
    Word{"forget", "boolean",
         "the queue itself goes: whoever takes from it next begins with the first message"},
    Word{"from", "number", "seconds since the Unix epoch"},
    Word{"from_ts", "number", "only messages from this time on, in seconds since the Unix epoch"},
    Word{"id", "string", "of the node or fault"},
    Word{"incarnation", "string", "of the node's data, as the node shows it"},
    Word{"key", "string", "a queue keeps the order of messages with the same key"},
    Word{"kind", "string", "of fault"},
    Word{"last_log_index", "integer", "of the candidate"},
    Word{"last_log_term", "integer", "of the candidate"},
    Word{"leader_commit", "integer", "how far the log is committed"},
    Word{"leader_id", "string", "who sends the entries"},
    Word{"lease", "number", "seconds that a worker has a message for itself"},
    Word{"limit", "integer", "the most that are answered"},
    Word{"max", "integer", "the most messages that are taken"},
    Word{"max_age", "number", "seconds that a message is kept"},
    Word{"max_bytes", "integer", "bytes of messages that are kept"},
    Word{"max_messages", "integer", "messages that are kept"},
    Word{"message", "object", "as for POST /send", "", "/send"},
    Word{"messages", "array", "each as for POST /send", "object", "/send"},
    Word{"min_seq", "integer", "wait until the node has this message"},
    Word{"moved", "integer", "messages that have crossed since the last report of the bridge"},
    Word{"msg", "object", "a message as GET /messages shows it", "", "/send original_ts"},
    Word{"msg_id", "string", "stored once, for ever: a repeat is answered with the first seq"},
    Word{"n", "integer", "further messages that the node may send"},
    Word{"name", "string", "of the token"},
    Word{"needed", "boolean", "retention keeps what has not crossed"},
    Word{"offset", "number", "cluster time minus the sender's clock, in seconds"},
    Word{"on_dead", "pass|hold", "whether later messages of the key of a dead one go on, or wait"},
    Word{"only", "dead", "nothing but the dead messages"},
    Word{"open", "boolean", "revoke even the last token, which opens the cluster to everybody"},
    Word{"order", "seq|delivery", "which numbers positions are"},
    Word{"original_ts", "number", "when the sender said that it was sent; counts instead of ts"},
    Word{"payload", "", "any JSON value"},
    Word{"peers", "array", "ids or URLs of nodes; all without it", "string"},
    Word{"prev_log_index", "integer", "of the entry before the first one"},
    Word{"prev_log_term", "integer", "of the entry before the first one"},
    Word{"per_minute", "integer", "messages that crossed lately"},
    Word{"preview", "boolean", "only tell what the rule would remove"},
    Word{"reason", "string", "why the attempt failed, for people"},
    Word{"recipient", "string", "whom it is for"},
    Word{"ref", "integer", "the number of the frame's first message, which its result repeats"},
    Word{"replaces", "string", "the id of the member that leaves when this one has caught up"},
    Word{"results", "array", "what has become of messages", "object", "lease do after reason"},
    Word{"results.after", "number", "seconds until the message comes back, or until the lease ends"},
    Word{"results.lease", "string", "the text that came with the message"},
    Word{"role", "voter|learner", "of the member"},
    Word{"send", "array", "messages that follow from it, each as for POST /send: all or nothing", "object",
         "/send"},
    Word{"sender", "string", "who says it"},
    Word{"seq", "", "the number of a message; a cursor may be set to \"last\", too"},
    Word{"seqs", "array", "numbers of messages; all without it", "integer"},
    Word{"set_aside", "integer", "refused messages that the bridge keeps at the other side"},
    Word{"since", "integer", "only messages after this seq"},
    Word{"step", "integer", "seconds between two rows"},
    Word{"sub", "integer", "the number of the subscription, which the client chooses"},
    Word{"take", "object", "the next messages, where some are ready, as for POST /queue/{name}/take", "",
         "max lease take_id worker"},
    Word{"take_id", "string", "the same again is answered with the same messages"},
    Word{"term", "integer", "of Raft"},
    Word{"timestamp", "number", "seconds since the Unix epoch, by the sender's clock"},
    Word{"to", "string", "where it ends, or who gets it"},
    Word{"to_ts", "number", "only messages before this time, in seconds since the Unix epoch"},
    Word{"token", "string", "a secret of one's own, so that the request can be repeated; else one is made"},
    Word{"trouble", "string", "why the bridge does not work; empty: it does"},
    Word{"ts", "number", "when it was sent, in seconds since the Unix epoch"},
    Word{"ttl", "number", "seconds until the message is removed"},
    Word{"url", "string", "of the node"},
    Word{"value", "number", "how bad the fault is"},
    Word{"wait", "number", "seconds to wait for the first message"},
    Word{"waited", "number", "seconds that the request has waited at another node"},
    Word{"waiting", "integer", "messages that wait on the other side"},
    Word{"worker", "string", "who takes them, for people"},
};

/// What a client sends over /ws. OpenAPI has no place for that, so it is the extension "x-frames".
struct FrameKind
{
    std::string_view type;
    std::string_view members;
};

constexpr std::array frameKinds{
    FrameKind{"pub", "ref messages message ack"},
    FrameKind{"sub", "sub after order cluster_id sender recipient credit"},
    FrameKind{"credit", "sub n"},
    FrameKind{"unsub", "sub"},
};

const Word& wordFor(std::string_view name, std::string_view inside = {})
{
    const std::string qualified = std::string(inside).append(".").append(name);
    auto found = std::ranges::find(vocabulary, std::string_view(qualified), &Word::name);
    if (found == vocabulary.end())
        found = std::ranges::find(vocabulary, name, &Word::name);
    DSMSG_ASSERT(found != vocabulary.end(), "a route takes something that OpenApi.cpp does not explain");
    return *found;
}

/// What clients are made for: the answers to requests with messages, and every refusal.
constexpr std::string_view components = R"({"schemas":{
"Message":{"type":"object","required":["seq","msg_id","sender","recipient","payload","ts"],"properties":{
 "seq":{"type":"integer"},"msg_id":{"type":"string"},"sender":{"type":"string"},"recipient":{"type":"string"},
 "payload":{},"ts":{"type":"number"},"original_ts":{"type":"number"},"corrected_ts":{"type":"number"},
 "receive_ts":{"type":"number"},"correction_metadata":{"type":"object"},"delivery_seq":{"type":["integer","null"]},
 "late":{"type":"boolean"},"clamped":{"type":"boolean"},"ttl":{"type":"number"},"key":{"type":"string"},
 "at":{"type":"number"},"term":{"type":"integer"},"index":{"type":"integer"}}},
"Messages":{"type":"object","required":["messages","next_after"],"properties":{
 "messages":{"type":"array","items":{"$ref":"#/components/schemas/Message"}},
 "next_after":{"type":["integer","null"]},"next_before":{"type":["integer","null"]},"first_seq":{"type":"integer"},
 "cluster_id":{"type":["string","null"]}}},
"Inbox":{"type":"object","required":["messages","next","cursor"],"properties":{"recipient":{"type":"string"},
 "cursor":{"type":"integer"},"messages":{"type":"array","items":{"$ref":"#/components/schemas/Message"}},
 "next":{"type":"integer"},"last_seq":{"type":"integer"},"lag":{"type":"integer"},"first_seq":{"type":"integer"},
 "cluster_id":{"type":["string","null"]}}},
"Jobs":{"type":"object","required":["status","messages"],"properties":{"status":{"type":"string"},
 "queue":{"type":"string"},"messages":{"type":"array","items":{"allOf":[{"$ref":"#/components/schemas/Message"},
 {"type":"object","required":["lease","attempt"],"properties":{"lease":{"type":"string"},
 "attempt":{"type":"integer"},"expires":{"type":"number"},"expires_in":{"type":"number"}}}]}}}},
"Sent":{"type":"object","required":["status","seq","msg_id"],"properties":{"status":{"type":"string"},
 "seq":{"type":"integer"},"msg_id":{"type":"string"},"corrected_ts":{"type":"number"},
 "original_ts":{"type":"number"},"correction":{"type":"object"},"leader_url":{"type":"string"},
 "committed":{"type":"boolean"},"duplicate":{"type":"boolean"},"receipt":{"type":"object"},
 "expired":{"type":"boolean"},"content_differs":{"type":"boolean"}}}},
"securitySchemes":{"token":{"type":"http","scheme":"bearer"}},
"responses":{"Refusal":{"description":"Refused, or not now: the body says why",
 "content":{"application/json":{"schema":{"type":"object","required":["status","reason"],"properties":{
 "status":{"type":"string"},"reason":{"type":"string"},"message":{"type":"string"}}}}}}}})";

std::vector<std::string_view> split(std::string_view text, char separator)
{
    std::vector<std::string_view> parts;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find(separator), text.size());
        if (end > 0)
            parts.push_back(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return parts;
}

void writeSchema(JsonWriter& json, const Word& word);

/// Into an object that is open. Parameters of the query among `names` are left out.
void writeProperties(JsonWriter& json, std::string_view names, std::string_view inside = {})
{
    for (const std::string_view name : split(names, ' ')) {
        if (name.starts_with('/')) {
            for (const Route& route : allRoutes()) {
                if (route.method == Method::Post && route.path == name)
                    writeProperties(json, route.takes, inside);
            }
        } else if (!name.starts_with('?')) {
            writeSchema(json.key(name), wordFor(name, inside));
        }
    }
}

void writeSchema(JsonWriter& json, const Word& word)
{
    json.beginObject().field("description", word.meaning);
    if (word.type.find('|') != std::string_view::npos) {
        json.field("type", "string").key("enum").beginArray();
        for (const std::string_view text : split(word.type, '|'))
            json.value(text);
        json.endArray();
    } else if (!word.type.empty()) {
        json.field("type", word.type);
    }
    if (!word.element.empty())
        json.key("items").beginObject().field("type", word.element);
    if (!word.members.empty()) {
        writeProperties(json.key("properties").beginObject(), word.members, word.name);
        json.endObject();
    }
    if (!word.element.empty())
        json.endObject();
    json.endObject();
}

void writeParameter(JsonWriter& json, std::string_view name, const char* place)
{
    json.beginObject().field("name", name).field("in", place).field("required", *place == 'p').key("schema");
    writeSchema(json, wordFor(name));
    json.endObject();
}

void writeParameters(JsonWriter& json, const Route& route)
{
    json.key("parameters").beginArray();
    if (const std::size_t open = route.path.find('{'); open != std::string_view::npos)
        writeParameter(json, route.path.substr(open + 1, route.path.find('}') - open - 1), "path");
    for (const std::string_view taken : split(route.takes, ' ')) {
        if (taken.starts_with('?'))
            writeParameter(json, taken.substr(1), "query");
    }
    json.endArray();
}

void writeBody(JsonWriter& json, const Route& route)
{
    if (route.method != Method::Post && route.method != Method::Put)
        return;
    json.key("requestBody").beginObject().key("content").beginObject();
    if (route.anyBody) {
        json.key("*/*").beginObject().endObject().endObject().endObject();
        return;
    }
    json.key("application/json")
        .beginObject()
        .key("schema")
        .beginObject()
        .field("type", "object")
        .key("properties")
        .beginObject();
    writeProperties(json, route.takes);
    json.endObject().endObject().endObject().endObject().endObject();
}

void writeFrameKinds(JsonWriter& json)
{
    json.key("x-frames").beginObject();
    for (const FrameKind& kind : frameKinds) {
        json.key(kind.type).beginObject().field("type", "object").key("properties").beginObject();
        json.key("type").beginObject().field("type", "string").field("const", kind.type).endObject();
        writeProperties(json, kind.members);
        json.endObject().endObject();
    }
    json.endObject();
}

std::string_view methodOf(const Route& route)
{
    switch (route.method) {
    case Method::Post:
        return "post";
    case Method::Put:
        return "put";
    case Method::Delete:
        return "delete";
    default:
        return "get";
    }
}

/// "post_inbox_ack" for POST /inbox/{recipient}/ack.
std::string operationOf(const Route& route)
{
    std::string name(methodOf(route));
    for (const std::string_view part : split(route.path, '/')) {
        name += '_';
        for (const char c : part) {
            if (c != '{' && c != '}')
                name += c == '.' ? '_' : c;
        }
    }
    return name;
}

void writeAnswer(JsonWriter& json, std::string_view gives)
{
    if (gives.find('/') != std::string_view::npos) {
        json.key(gives).beginObject().endObject();
        return;
    }
    json.key("application/json").beginObject().key("schema").beginObject();
    if (gives.empty())
        json.field("type", "object");
    else
        json.field("$ref", "#/components/schemas/" + std::string(gives));
    json.endObject().endObject();
}

std::string_view tagOf(const front::Operation& operation)
{
    using front::Right;
    if (operation.needsFaults)
        return "disturb";
    switch (operation.right) {
    case Right::Nothing:
    case Right::Token:
    case Right::Observe:
        return "observe";
    case Right::Read:
        return "read";
    case Right::Consume:
        return "consume";
    case Right::Send:
        return "send";
    case Right::Secret:
    case Right::Join:
    case Right::Administer:
        break;
    }
    return "administer";
}

void writeOperation(JsonWriter& json, const Route& route)
{
    json.beginObject()
        .field("operationId", operationOf(route))
        .field("summary", route.does)
        .key("tags")
        .beginArray()
        .value(tagOf(route.operation))
        .endArray();
    writeParameters(json, route);
    writeBody(json, route);
    if (route.path == "/ws")
        writeFrameKinds(json);
    json.key("responses").beginObject().key("200").beginObject().field("description", "done");
    json.key("content").beginObject();
    writeAnswer(json, route.gives);
    json.endObject().endObject();
    if (route.operation.byLeader || (route.operation.right == front::Right::Send && !route.anyBody))
        json.key("307").beginObject().field("description", "the leader takes it: see Location").endObject();
    json.key("default")
        .beginObject()
        .field("$ref", "#/components/responses/Refusal")
        .endObject()
        .endObject()
        .endObject();
}

} // namespace

std::string openApi(std::span<const Route> routes)
{
    std::map<std::string_view, std::vector<const Route*>> paths;
    for (const Route& route : routes)
        paths[route.path].push_back(&route);
    std::string text;
    JsonWriter json(text);
    json.beginObject()
        .field("openapi", "3.1.0")
        .key("info")
        .beginObject()
        .field("title", "dsmsg")
        .field("version", DSMSG_VERSION)
        .field("summary", "Messages that a cluster of nodes keeps in one order.")
        .endObject()
        .key("paths")
        .beginObject();
    for (const auto& [path, here] : paths) {
        json.key(path).beginObject();
        for (const Route* route : here)
            writeOperation(json.key(methodOf(*route)), *route);
        json.endObject();
    }
    // An open cluster asks for no token.
    json.endObject()
        .key("security")
        .raw(R"([{},{"token":[]}])")
        .key("components")
        .raw(components)
        .endObject();
    return text;
}

} // namespace dsmsg::api
