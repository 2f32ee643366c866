// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/Settings.h"

#include <toml++/toml.h>

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <map>
#include <sstream>
#include <variant>

#include "app/bridge/Engines.h"
#include "app/program/TomlText.h"
#include "core/client/Endpoints.h"

namespace dsmsg::bridge {

namespace {

class SettingsReader
{
public:
    explicit SettingsReader(const QString& path)
        : path_(path)
    {
    }

    Result<Settings> read()
    {
        QFile file(path_);
        if (!file.open(QIODevice::ReadOnly))
            return Error{Error::Kind::Invalid,
                         "cannot read " + path_.toStdString() + ": " + file.errorString().toStdString()};
        const auto text = app::tomlText(file.readAll().toStdString());
        if (!text)
            return Error{Error::Kind::Invalid, path_.toStdString() + ": " + text.error().text};
        try {
            read(toml::parse(*text));
        } catch (const toml::parse_error& error) {
            note(error.source(), std::string(error.description()));
        }
        if (!problems_.empty())
            return Error{Error::Kind::Invalid, problems_};
        return std::move(settings_);
    }

private:
    struct Number
    {
        QString* text;
    };
    /// The settings that a table may have, and where each of them goes.
    using Fields = std::map<std::string, std::variant<QString*, bool*, Number>>;
    static constexpr std::array mustBe{" must be a string in quotes, and not empty",
                                       " must be true or false, without quotes",
                                       " must be a whole number, without quotes"};

    void note(const toml::source_region& where, const std::string& what)
    {
        problems_ += problems_.empty() ? "" : "\n";
        problems_ += path_.toStdString();
        if (where.begin)
            problems_ += ", line " + std::to_string(where.begin.line);
        problems_ += ": " + what;
    }

    void read(const toml::table& table)
    {
        QString nodes;
        QString tokenFile;
        QString ca;
        readFields(table, {{"nodes", &nodes}, {"token-file", &tokenFile}, {"ca", &ca}}, true);
        readCluster(table.source(), nodes, tokenFile, ca);
        for (const auto& [name, value] : table) {
            if (const toml::table* bridge = value.as_table())
                readBridge(QString::fromStdString(std::string(name.str())), *bridge);
        }
        if (settings_.bridges.isEmpty() && problems_.empty())
            note({}, "there is no bridge in it; see dsmsg-bridge --help");
    }

    void readFields(const toml::table& table, const Fields& fields, bool withTables)
    {
        for (const auto& [key, value] : table) {
            if (withTables && value.is_table())
                continue;
            std::string name(key.str());
            std::ranges::replace(name, '_', '-');
            const auto field = fields.find(name);
            if (field == fields.end())
                note(key.source(), "there is no setting " + name + " here; there are " + namesOf(fields));
            else if (!std::visit([&](auto place) { return take(value, place); }, field->second))
                note(key.source(), name + mustBe.at(field->second.index()));
        }
    }

    static bool take(const toml::node& value, QString* place)
    {
        *place = QString::fromStdString(value.value_exact<std::string>().value_or(std::string()));
        return !place->isEmpty();
    }

    static bool take(const toml::node& value, bool* place)
    {
        *place = value.value_exact<bool>().value_or(false);
        return value.is_boolean();
    }

    static bool take(const toml::node& value, Number place)
    {
        *place.text = QString::number(value.value_exact<std::int64_t>().value_or(0));
        return value.is_integer();
    }

    static std::string namesOf(const Fields& fields)
    {
        std::string names;
        for (const auto& [name, field] : fields)
            names += (names.empty() ? "" : ", ") + name;
        return names;
    }

    void readCluster(const toml::source_region& where, QString nodes, const QString& tokenFile, QString ca)
    {
        client::Access& access = settings_.cluster.access;
        if (nodes.isEmpty())
            nodes = qEnvironmentVariable("DSMSG_NODES");
        if (nodes.isEmpty())
            nodes = QStringLiteral("8000,8001,8002");
        if (auto endpoints = client::parseEndpoints(nodes))
            settings_.cluster.nodes = std::move(*endpoints);
        else
            note(where, "nodes: " + endpoints.error().text);
        auto token = tokenFile.isEmpty() ? client::readToken(qgetenv("DSMSG_TOKEN"))
                                         : client::readTokenFile(besides(tokenFile));
        if (!tokenFile.isEmpty())
            access.tokenFile = besides(tokenFile);
        if (token)
            access.token = std::move(*token);
        else if (!tokenFile.isEmpty() || !qEnvironmentVariableIsEmpty("DSMSG_TOKEN"))
            note(where, (tokenFile.isEmpty() ? "DSMSG_TOKEN: " : "the token: ") + token.error().text);
        ca = ca.isEmpty() ? qEnvironmentVariable("DSMSG_CA") : besides(ca);
        if (ca.isEmpty())
            return;
        if (auto authorities = client::readAuthorities(ca))
            access.authorities = std::move(*authorities);
        else
            note(where, "ca: " + authorities.error().text);
    }

    /// Resolves a relative path against the directory of the configuration file.
    QString besides(const QString& file) const { return QFileInfo(path_).dir().filePath(file); }

    static std::string sidesThatExist()
    {
        std::string sides;
        for (const Engine& engine : engines()) {
            for (const auto& [side, exists] :
                 {std::pair("to", engine.goesOut()), std::pair("from", engine.source != nullptr)}) {
                if (exists)
                    sides += std::string(sides.empty() ? "" : ", ") + side + " = \"" + engine.name + '"';
            }
        }
        return "one of: " + sides;
    }

    void readBridge(const QString& name, const toml::table& table)
    {
        const std::size_t problemsBefore = problems_.size();
        BridgeSettings bridge;
        bridge.name = name;
        QString to;
        QString from;
        QString filter;
        Fields fields = {{"to", &to}, {"from", &from}};
        const bool incoming = table.contains("from");
        const Engine* engine =
            findEngine(QString::fromStdString(table[incoming ? "from" : "to"].value_or(std::string())));
        if (engine == nullptr || (incoming ? engine->source == nullptr : !engine->goesOut()) ||
            (incoming && table.contains("to")))
            return note(table.source(), "the bridge needs " + sidesThatExist());
        bridge.outgoing = !incoming;
        bridge.engine = QLatin1String(engine->name);
        bridge.worksOnQueue = engine->worker != nullptr;
        bridge.isShared = bridge.engine == u"endpoints";
        bridge.needed = !incoming && !bridge.worksOnQueue;
        if (bridge.needed)
            fields.insert({{"recipient", &bridge.recipient},
                           {"filter", &filter},
                           {"sender", &bridge.sender},
                           {"needed", &bridge.needed},
                           {"only-readable", &bridge.onlyReadable},
                           {"wait-if-refused", &bridge.waitsIfRefused}});
        for (const EngineOption& option : engine->options) {
            QString* const place = &bridge.options[QLatin1String(option.name)];
            // An outgoing bridge has its own `recipient` already, which selects the messages.
            fields.try_emplace(option.name, option.isNumber ? Fields::mapped_type(Number{place}) : place);
        }
        readFields(table, fields, engine->checkProperty != nullptr);
        if (!filter.isEmpty())
            readFilter(filter, table, bridge);
        for (const auto& [key, value] : table) {
            if (value.is_table() && engine->checkProperty != nullptr)
                readProperties(*engine, key, *value.as_table(), bridge);
        }
        for (const EngineOption& option : engine->options) {
            QString& value = bridge.options[QLatin1String(option.name)];
            const char* missing = incoming ? option.incoming : option.outgoing;
            if (missing == nullptr && value.isEmpty() && !table.contains(option.name))
                note(table.source(),
                     std::string("the bridge needs ") + option.name + ", such as \"" + option.example + '"');
            else if (value.isEmpty() && missing != nullptr)
                value = QLatin1String(missing);
            else if (option.isFile && !value.isEmpty())
                value = besides(value);
        }
        if (problems_.size() == problemsBefore) {
            if (const auto checked = engine->check(bridge); !checked)
                note(table.source(), checked.error().text);
        }
        settings_.bridges.append(bridge);
    }

    void readFilter(const QString& text, const toml::table& table, BridgeSettings& bridge)
    {
        auto filter = messaging::TopicFilter::parse(text.toStdString());
        if (!filter)
            return note(table["filter"].node()->source(), filter.error().text);
        if (!bridge.recipient.isEmpty() && !filter->matches(bridge.recipient.toStdString()))
            return note(
                table["filter"].node()->source(),
                "the filter does not match the recipient, so no message would be forwarded. Remove one of them");
        bridge.filter = std::move(*filter);
    }

    void readProperties(const Engine& engine, const toml::key& name, const toml::table& table,
                        BridgeSettings& bridge)
    {
        if (name != engine.name)
            return note(name.source(),
                        "there is no table " + std::string(name.str()) + " here; there is " + engine.name);
        readProperties(engine, "", table, bridge);
    }

    /// Reads a client library's properties. It recurses, because TOML makes nested tables of dotted names.
    void readProperties(const Engine& engine, const std::string& above, const toml::table& table,
                        BridgeSettings& bridge)
    {
        for (const auto& [key, value] : table) {
            const std::string name = above + std::string(key.str());
            if (const toml::table* below = value.as_table()) {
                readProperties(engine, name + ".", *below, bridge);
                continue;
            }
            const std::string text = textOf(value);
            if (const auto checked = engine.checkProperty(name, text); !checked)
                note(key.source(), checked.error().text);
            bridge.properties[QString::fromStdString(name)] = QString::fromStdString(text);
        }
    }

    static std::string textOf(const toml::node& value)
    {
        if (const auto* text = value.as_string())
            return text->get();
        std::ostringstream text;
        value.visit([&](const auto& plain) { text << std::boolalpha << plain; });
        return text.str();
    }

    const QString path_;
    Settings settings_;
    std::string problems_;
};

} // namespace

Result<Settings> readSettings(const QString& path)
{
    return SettingsReader(path).read();
}

} // namespace dsmsg::bridge
