// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/hooks/HookCounts.h"

#include <algorithm>

#include "core/base/Cbor.h"
#include "core/base/Hash.h"

namespace dsmsg::api {

namespace {

constexpr std::uint64_t hookCountsVersion = 1;
constexpr std::array hookCounters{&HookCount::stored, &HookCount::repeated, &HookCount::refused,
                                  &HookCount::withoutId, &HookCount::withoutKey};

void encodeHookCount(CborWriter& writer, const HookCount& count)
{
    for (const auto counter : hookCounters)
        writer.unsignedInteger(count.*counter);
    if (count.lastStored)
        writer.integer(count.lastStored->time_since_epoch().count());
    else
        writer.null();
    if (!count.lastRefusal)
        return writer.null();
    writer.integer(count.lastRefusal->at.time_since_epoch().count());
    writer.bytes(count.lastRefusal->address);
    writer.bytes(count.lastRefusal->reason);
}

void decodeHookCount(CborReader& reader, HookCount& count)
{
    for (const auto counter : hookCounters)
        count.*counter = reader.unsignedInteger();
    count.earlier = {count.stored, count.repeated, count.refused};
    if (!reader.skipNull())
        count.lastStored = UnixTime(Duration(reader.integer()));
    if (!reader.skipNull())
        count.lastRefusal = {UnixTime(Duration(reader.integer())), std::string(reader.bytes()),
                             std::string(reader.bytes())};
    if (count.lastRefusal)
        count.recent = {*count.lastRefusal};
}

} // namespace

/// Equal refusals share an entry, so that one source that retries does not push out the others.
void HookCount::noteRefusal(Refused refusal)
{
    ++refused;
    const auto same = std::ranges::find_if(recent, [&](const Refused& earlier) {
        return earlier.address == refusal.address && earlier.reason == refusal.reason;
    });
    if (same != recent.end()) {
        refusal.times += same->times;
        recent.erase(same);
    } else if (recent.size() == recentMax) {
        recent.pop_back();
    }
    recent.insert(recent.begin(), refusal);
    lastRefusal = std::move(refusal);
}

std::string HookCounts::encoded() const
{
    if (byCredential_.empty())
        return {};
    CborWriter writer;
    writer.unsignedInteger(hookCountsVersion);
    writer.unsignedInteger(byCredential_.size());
    for (const auto& [credential, count] : byCredential_) {
        writer.bytes(credential);
        encodeHookCount(writer, count);
    }
    writer.unsignedInteger(crc32(writer.buffer()));
    return writer.take();
}

bool HookCounts::restore(std::string_view bytes)
{
    CborReader reader(bytes);
    if (reader.unsignedInteger() != hookCountsVersion)
        return false;
    std::map<std::string, HookCount> read;
    for (std::uint64_t left = reader.unsignedInteger(); left > 0 && reader.ok(); --left)
        decodeHookCount(reader, read[std::string(reader.bytes())]);
    const std::uint32_t sum = crc32(bytes.substr(0, reader.position()));
    if (reader.unsignedInteger() != sum || !reader.finished())
        return false;
    byCredential_.swap(read);
    return true;
}

} // namespace dsmsg::api
