// SPDX-License-Identifier: GPL-3.0-or-later
//
// Parses the values of the options in OptionTable.h, and stores them in the settings.
#pragma once

#include "app/node/OptionTable.h"

namespace dsmsg::app::values {

/// A whole number in [low, high].
Result<std::uint64_t> number(const std::string& text, std::uint64_t low, std::uint64_t high);

/// An option that is a whole number, stored by `assign`.
Store whole(std::uint64_t low, std::uint64_t high, void (*assign)(NodeSettings&, std::uint64_t));
/// A time in milliseconds, at least `low`.
Store milliseconds(std::uint64_t low, void (*assign)(NodeSettings&, Milliseconds));
Store text(void (*assign)(NodeSettings&, const std::string&));

/// Values that are separated by commas.
inline Store list(Store store)
{
    store.type = Store::Type::List;
    return store;
}

Result<void> storeId(const std::string& value, NodeSettings& settings);
Result<void> storeMode(const std::string& value, NodeSettings& settings);
Result<void> storeFirstTokens(const std::string& value, NodeSettings& settings);
Result<void> storeRoom(const std::string& value, NodeSettings& settings);
Result<void> storeOnFollower(const std::string& value, NodeSettings& settings);
Result<void> storeCorrection(const std::string& value, NodeSettings& settings);
Result<void> storeLevel(const std::string& value, NodeSettings& settings);
Result<void> storeFormat(const std::string& value, NodeSettings& settings);
Result<void> storeTls(const std::string& value, NodeSettings& settings);
Result<void> storeAllowAnonymous(const std::string& value, NodeSettings& settings);
Result<void> storeFaultInjection(const std::string& value, NodeSettings& settings);
Result<void> storeOrigins(const std::string& value, NodeSettings& settings);
Result<void> storeProxies(const std::string& value, NodeSettings& settings);
Result<void> storeCopyPerId(const std::string& value, NodeSettings& settings);
Result<void> storeUrgent(const std::string& value, NodeSettings& settings);
Result<void> storeMqttPorts(const std::string& value, NodeSettings& settings);

} // namespace dsmsg::app::values
