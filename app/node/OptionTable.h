// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every option of dsmsg-node once: its name, default, meaning and check. The command line, DSMSG_* variables
// and the configuration file all go through this table, in that order of precedence.
#pragma once

#include <concepts>
#include <functional>
#include <string>
#include <vector>

#include "app/program/Logging.h"
#include "core/base/Result.h"
#include "core/server/NodeServer.h"

namespace dsmsg::app {

struct NodeSettings
{
    server::ServerOptions server;
    std::string peers;     ///< as given
    std::string join;      ///< as given
    std::string advertise; ///< as given
    std::string secretFile;
    std::string oldSecretFile;
    std::string adminTokenFile;
    std::string logLevel = "info";
    LogFormat logFormat = LogFormat::Text;
    bool portGiven = false;
    bool onlyChecked = false; ///< set by --check-config, which is stricter about certificates than a start
    int refusedExitCode = 1;
    std::size_t payloadBytesAsked = 0; ///< as given, when it is more than nodes can send each other
    std::size_t bodyBytesGiven = 0;    ///< 0: the limit follows that of payloads
    std::vector<std::string> doubts;   ///< warnings about accepted settings, a sentence each
};

/// Parses the value of an option and stores it. The error says what is wrong with the text, without naming
/// the option.
struct Store
{
    enum class Type
    {
        Text,
        Number,
        List,
        Switch ///< "on" when given without a value
    };

    template <std::invocable<const std::string&, NodeSettings&> Parse>
    Store(Parse parser, Type ofValue = Type::Text)
        : parse(std::move(parser))
        , type(ofValue)
    {
    }

    std::function<Result<void>(const std::string& text, NodeSettings& settings)> parse;
    Type type;
};

struct OptionSpec
{
    std::string name;        ///< with hyphens; underscores are accepted everywhere too
    std::string placeholder; ///< for --help; empty for a switch
    std::string defaultText; ///< for --help; empty when there is none
    std::string meaning;
    Store store;
    /// The value that the example configuration advises, if the default only serves old command lines.
    std::string advised = {};
};

const std::vector<OptionSpec>& optionTable();
/// Null: there is no option of that name, which is given with hyphens.
const OptionSpec* findOption(const std::string& name);

/// "DSMSG_DATA_DIR" for "data-dir".
std::string environmentName(const std::string& option);

} // namespace dsmsg::app
