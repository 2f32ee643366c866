// SPDX-License-Identifier: GPL-3.0-or-later
//
// Describes an engine to the rest of the program: its settings, its target and source, and its commands.
#pragma once

#include <memory>
#include <span>
#include <vector>

#include "app/bridge/Settings.h"
#include "app/bridge/Source.h"
#include "app/bridge/Target.h"

namespace dsmsg::bridge {

class Bridge;

/// A setting of an engine, as text.
struct EngineOption
{
    const char* name;
    const char* outgoing; ///< the default for an outgoing bridge; null: the setting is required
    const char* incoming; ///< the default for an incoming bridge; null: the setting is required
    const char* example;
    const char* meaning; ///< for --help
    bool isFile = false; ///< a relative path starts at the configuration file's directory
    bool isNumber = false; ///< an integer, written without quotes
};

/// A refused message that is kept at the other side.
struct SetAside
{
    QString message; ///< how to find it: its id, and its seq or its place at the other side
    QString reason;
};
inline constexpr int setAsideListedMax = 1000;

struct Engine
{
    const char* name = nullptr;
    std::vector<EngineOption> options{};
    std::unique_ptr<Target> (*target)(const BridgeSettings&) = nullptr; ///< null: no outgoing bridge
    std::unique_ptr<Source> (*source)(const BridgeSettings&) = nullptr; ///< null: no incoming bridge
    /// Finds mistakes in the settings of one bridge, without a connection.
    Result<void> (*check)(const BridgeSettings&) = nullptr;
    /// Creates missing tables, streams or topics, and returns the commands that do so. A line that begins
    /// with "-- " is a comment.
    Result<QStringList> (*create)(const BridgeSettings&) = nullptr;
    /// What the bridge has set aside, the oldest first; at most setAsideListedMax. It does not disturb a
    /// bridge that runs. Null for a `worker`.
    Result<QList<SetAside>> (*listSetAside)(const BridgeSettings&) = nullptr;
    /// Checks the name and value of a property of the engine's client library. Properties stand in a table
    /// with the engine's name. Null: the library has no properties.
    Result<void> (*checkProperty)(const std::string& name, const std::string& value) = nullptr;
    /// Makes the bridge of an engine that works on a queue, and so has no `target`. Returns null when a file
    /// has changed since `check`.
    std::unique_ptr<Bridge> (*worker)(const ClusterSettings&, const BridgeSettings&) = nullptr;

    bool goesOut() const { return target != nullptr || worker != nullptr; }
};

/// The factory function for Engine::target and Engine::source.
template <class Interface, class Part>
std::unique_ptr<Interface> makeSide(const BridgeSettings& settings)
{
    return std::make_unique<Part>(settings);
}

Engine postgresEngine();
Engine kafkaEngine();
Engine natsEngine();
Engine webhookEngine();
Engine endpointsEngine();

std::span<const Engine> engines();
/// Ignores letter case. Returns null for an unknown name.
const Engine* findEngine(const QString& name);

} // namespace dsmsg::bridge
