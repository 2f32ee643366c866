// SPDX-License-Identifier: GPL-3.0-or-later
//
// The key of a bridge's part is [name]. The keys of queue parts have zero or three fields.
#include "core/messaging/Bridges.h"

#include <algorithm>

#include "core/messaging/Token.h"

namespace dsmsg::messaging {

namespace {

constexpr std::uint64_t keyFields = 1;

Bridge updated(Bridge before, Bridge report)
{
    if (report.acceptsLoss) {
        before.lost = 0;
        before.loss.clear();
        return before;
    }
    if (!report.through)
        report.through = before.through;
    if (report.setAside == 0 && !report.trouble.empty())
        report.setAside = before.setAside;
    if (report.lost == 0)
        report.loss = before.loss;
    report.moved += before.moved;
    report.failures += before.failures;
    report.lost += before.lost;
    return report;
}

} // namespace

bool Bridge::needs(std::string_view to, std::optional<std::string_view> from) const
{
    const auto reaches = [to](const std::string& names) { return Grant{Act::Read, names}.reaches(to, {}); };
    const bool isSelected = (recipient.empty() || recipient == to) && (!filter || filter->matches(to)) &&
                            (sender.empty() || sender == from.value_or(sender));
    return needed && outgoing && isSelected && (holds.empty() || std::ranges::any_of(holds, reaches));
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
        bridges.insert_or_assign(std::string(key.text()), readRecord<Bridge>(value));
        if (!key.finished() || !value.finished())
            return Error{Error::Kind::Corrupt, "The stored state of bridges is damaged"};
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
    if (const auto before = bridges.find(order.name); bridge && before != bridges.end())
        bridge = updated(before->second, std::move(*bridge));
    else if (bridge && bridge->acceptsLoss)
        bridge.reset();
    CborWriter key(order.name.size() + 16);
    key.array(keyFields);
    key.text(order.name);
    StatePart part{key.take(), {}};
    if (bridge) {
        CborWriter value(256);
        writeRecord(value, *bridge);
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
