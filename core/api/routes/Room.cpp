// SPDX-License-Identifier: GPL-3.0-or-later
//
// The room of the cluster, and what takes it (docs/reference/keeping.md). The leader answers all of these.
#include <array>

#include "core/api/RoomNames.h"
#include "core/api/json/OkJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Steering.h"

namespace dsmsg::api {

namespace {

void writeHolder(JsonWriter& json, const messaging::Holder& holder, const messaging::Token* token)
{
    static constexpr std::array kinds{"",         "ordering", "bridge",    "queue",   "dead_job", "inbox",
                                      "retained", "result",   "unclaimed", "session", "ttl"};
    static_assert(kinds.size() == static_cast<std::size_t>(messaging::Holder::Kind::Ttl) + 1);
    if (!holder) {
        json.null();
        return;
    }
    json.beginObject().field("kind", kinds.at(static_cast<std::size_t>(holder.kind)));
    json.field("name", visibleName(holder, token)).endObject();
}

void writeRoomSize(JsonWriter& json, std::uint64_t bytes)
{
    json.field("room", bytes != 0 ? std::optional(bytes) : std::nullopt);
}

Response roomResponse(const replica::ShowRoom& asked, const messaging::RoomReport& report,
                      const messaging::Token* token)
{
    OkJson json;
    writeRoomSize(json, report.room);
    json.field("used", report.used).field("ids", report.ids).field("accounts", report.accounts);
    json.field("counted", report.isCounted).field("refused_accounts", report.refusedAccounts);
    json.field("refuses_new", report.refusesNewNames || report.isFullOfIds);
    if (asked.previewed != 0)
        json.field("removes", report.removes);
    json.key("largest").beginArray();
    for (const messaging::AccountReport& account : report.largest) {
        json.beginObject().field("name", visibleName(account, token)).field("messages", account.messages);
        json.field("bytes", account.bytes).field("oldest", account.oldest);
        writeHolder(json.key("held_by"), account.oldestHolder, token);
        writeHolder(json.field("needed", account.needed).key("needed_by"), account.mainHolder, token);
        if (asked.previewed != 0)
            json.field("removes", account.removes);
        json.field("refused", account.isRefused).endObject();
    }
    json.endArray();
    return json.finish();
}

void reportRoom(const Request& request, const Caller& caller, replica::ShowRoom asked)
{
    caller.administer(
        request, asked,
        [asked, token = caller.client.principal().token()](const messaging::RoomReport& report) {
            return roomResponse(asked, report, token.get());
        });
}

Response roomSetResponse(const messaging::Room& room)
{
    OkJson json;
    writeRoomSize(json, room.bytes);
    return json.finish();
}

std::optional<Refusal> readRoom(const Request& request, const Caller& caller, messaging::Room& room)
{
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readRecords(request.body, caller.limits(), {{room}});
    if (!refusal && !room.isSet())
        return Refusal{400, "give the size of the room in bytes; DELETE removes the room"};
    return refusal;
}

} // namespace

void showRoom(const Request& request, const Caller& caller)
{
    reportRoom(request, caller, {});
}

void previewRoom(const Request& request, const Caller& caller)
{
    messaging::Room room;
    if (const auto refusal = readRoom(request, caller, room))
        return caller.refuse(*refusal);
    reportRoom(request, caller, {room.bytes});
}

void setRoom(const Request& request, const Caller& caller)
{
    messaging::Room room;
    if (const auto refusal = readRoom(request, caller, room))
        return caller.refuse(*refusal);
    caller.administer(request, replica::SetRoom{room}, roomSetResponse);
}

void clearRoom(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    caller.administer(request, replica::SetRoom{}, roomSetResponse);
}

} // namespace dsmsg::api
