// SPDX-License-Identifier: GPL-3.0-or-later
//
// The key of a part is [name]: those of queues have no or three fields.
#include "core/messaging/Bridges.h"

#include <algorithm>

#include "core/messaging/Token.h"

namespace dsmsg::messaging {

namespace {

constexpr std::uint64_t keyFields = 1;
constexpr std::uint64_t bridgeFields = 10; ///< then `setAside` and `holds`, as far as they are set

} // namespace

bool Bridge::needs(Seq seq, std::string_view recipient) const
{
    const auto reaches = [recipient](const std::string& names) {
        return Grant{Act::Read, names}.reaches(recipient, {});
    };
    return needed && outgoing && seq > through && (holds.empty() || std::ranges::any_of(holds, reaches));
}

void writeBridge(CborWriter& writer, const Bridge& bridge)
{
    const bool isNarrow = !bridge.holds.empty();
    writer.array(bridgeFields + (isNarrow ? 2 : bridge.setAside > 0 ? 1 : 0));
    writer.text(bridge.engine);
    writer.boolean(bridge.outgoing);
    writer.boolean(bridge.needed);
    for (const std::uint64_t number :
         {bridge.through.value, bridge.waiting, bridge.moved, bridge.perMinute, bridge.failures})
        writer.unsignedInteger(number);
    writer.text(bridge.trouble);
    writer.integer(bridge.at.time_since_epoch().count());
    if (isNarrow || bridge.setAside > 0)
        writer.unsignedInteger(bridge.setAside);
    if (isNarrow)
        writer.array(bridge.holds.size());
    for (const std::string& names : bridge.holds)
        writer.text(names);
}

Bridge readBridge(CborReader& reader)
{
    Bridge bridge;
    const std::uint64_t fields = reader.array();
    if (fields < bridgeFields || fields > bridgeFields + 2)
        reader.fail();
    bridge.engine = reader.text();
    bridge.outgoing = reader.boolean();
    bridge.needed = reader.boolean();
    bridge.through = Seq(reader.unsignedInteger());
    for (std::uint64_t* number : {&bridge.waiting, &bridge.moved, &bridge.perMinute, &bridge.failures})
        *number = reader.unsignedInteger();
    bridge.trouble = reader.text();
    bridge.at = UnixTime(Duration(reader.integer()));
    if (fields > bridgeFields)
        bridge.setAside = reader.unsignedInteger();
    for (std::uint64_t left = fields == bridgeFields + 2 ? reader.array() : 0; left > 0 && reader.ok();
         --left)
        bridge.holds.emplace_back(reader.text());
    // Each bridge has one encoding.
    if ((fields == bridgeFields + 1 && bridge.setAside == 0) ||
        (fields == bridgeFields + 2 && bridge.holds.empty()))
        reader.fail();
    return bridge;
}

bool BridgeRegistry::owns(const StatePart& part)
{
    return CborReader(part.key).array() == keyFields;
}

Result<void> BridgeRegistry::load(const std::vector<StatePart>& parts)
{
    Bridges bridges;
    for (const StatePart& part : parts) {
        if (!owns(part))
            continue;
        CborReader key(part.key);
        CborReader value(part.value);
        key.array();
        bridges.insert_or_assign(std::string(key.text()), readBridge(value));
        if (!key.finished() || !value.finished())
            return Error{Error::Kind::Corrupt, "What the state keeps of bridges is damaged"};
    }
    bridges_ = std::make_shared<const Bridges>(std::move(bridges));
    return {};
}

std::optional<StatePart> BridgeRegistry::set(const SetBridge& order)
{
    if (order.bridge && bridges_->size() >= bridgesMax && !bridges_->contains(order.name))
        return std::nullopt;
    Bridges bridges = *bridges_;
    std::optional<Bridge> bridge = order.bridge;
    if (const auto before = bridges.find(order.name); bridge && before != bridges.end()) {
        if (!bridge->through)
            bridge->through = before->second.through;
        if (bridge->setAside == 0 && !bridge->trouble.empty())
            bridge->setAside = before->second.setAside;
        bridge->moved += before->second.moved;
        bridge->failures += before->second.failures;
    }
    CborWriter key(order.name.size() + 16);
    key.array(keyFields);
    key.text(order.name);
    StatePart part{key.take(), {}};
    if (bridge) {
        CborWriter value(256);
        writeBridge(value, *bridge);
        part.value = value.take();
        bridges.insert_or_assign(order.name, std::move(*bridge));
    } else {
        bridges.erase(order.name);
    }
    bridges_ = std::make_shared<const Bridges>(std::move(bridges));
    return part;
}

const BridgeRegistry::Bridges::value_type* furthestBehind(const BridgeRegistry::Bridges& bridges)
{
    const BridgeRegistry::Bridges::value_type* found = nullptr;
    for (const auto& one : bridges) {
        if (one.second.needed && one.second.outgoing &&
            (found == nullptr || one.second.through < found->second.through))
            found = &one;
    }
    return found;
}

} // namespace dsmsg::messaging
