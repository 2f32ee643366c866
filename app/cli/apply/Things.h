// SPDX-License-Identifier: GPL-3.0-or-later
//
// What `dsmsg apply` and `dsmsg export` work on: the kinds of things with their routes, and a thing with its
// settings. No setting is listed here, because the node describes them (GET /settings).
#pragma once

#include <list>
#include <span>

#include <QMap>
#include <QStringList>

namespace dsmsg::cli::applyParts {

/// The JSON of each value, by names such as "limits.rate". It stays text, because Qt would change numbers.
class Settings : public QMap<QString, QString>
{
public:
    /// "null" if it is absent.
    QString at(const QString& key) const;
    QString at(const char* key) const;
    bool is(const char* key, const char* json) const;
    bool has(const char* key) const;
    void set(const char* key, const QString& json);
    void put(const QString& key, const QString& json);
};

struct Kind
{
    const char* name;
    const char* section; ///< as the file writes it
    int depth;           ///< the number of names in `section`
    const char* key;     ///< the member that has its last name; empty: the path has it
    const char* list;    ///< the path that lists such things
    const char* lists;   ///< the members of that answer; empty: it is the one thing
    // Routes, as in "PUT /queue/{name}".
    const char* create;
    const char* change;      ///< takes only what differs; empty: `create` replaces the thing
    const char* remove;      ///< empty: its defaults remove it
    const char* named = "";  ///< the setting whose default is its first name
    const char* effect = ""; ///< of its removal

    bool is(const char* other) const { return qstrcmp(name, other) == 0; }
    bool isOfQueue() const { return depth == 2 || is("queue"); }
    std::size_t index() const;
};
inline constexpr std::size_t kindCount = 8;

/// A kind depends only on those before it.
std::span<const Kind> kinds();

/// A secret whose file or variable is not there.
struct MissingSecret
{
    QString key;
    QString why;
    QString file; ///< empty: it is a variable
    bool isOptional = false;
};

struct Thing
{
    const Kind* kind = nullptr;
    QStringList names{}; ///< of a rule: none, or "recipient" or "filter" and its value
    Settings settings{}; ///< from the cluster: all that it shows of the thing

    // From the file.
    int line = 0;
    QMap<QString, int> lines{};
    QStringList hidden{}; ///< the settings that come from files or variables
    QString source{};     ///< the file or variable that the setting `secret` was read from
    std::list<MissingSecret> missing{};
    bool hasMistake = false; ///< so `settings` is incomplete

    /// Such as `queue orders`. No two things have the same.
    QString title() const;
    QString operator[](const char* key) const { return settings.at(key); }
    /// Of a queue or an endpoint in the cluster.
    quint64 openJobs() const;
};
/// By their titles.
using Things = QMap<QString, Thing>;

/// Takes the names of a rule from its settings.
void nameRule(Thing& rule);
/// Whether a queue of that name belongs to an endpoint or to MQTT.
bool isOwnedQueue(const QString& name);

/// A text in quotes, valid in JSON and in TOML.
QString inQuotes(const QString& text);
/// The text of a JSON string; empty for other JSON.
QString unquoted(const QString& json);
/// A name as a part of a TOML key.
QString asKey(const QString& name);
/// The members of a JSON object. With `depth`, also those of objects in it, except payloads and headers.
Settings membersOf(const QString& json, int depth = 0);
QStringList elementsOf(const QString& json);
/// The inverse of membersOf().
QString objectOf(const Settings& settings);
/// A setting as the file writes it. `type`: as the node describes it.
QString inToml(const QString& json, const QString& type);
/// Whether the JSON is a URL with a user or a password.
bool hasLogin(const QString& json);
/// Whether that setting is a URL with a part that may be a secret: a login, a query, or an endpoint's path.
bool isSecretUrl(const Kind& kind, const QString& key, const QString& json);

} // namespace dsmsg::cli::applyParts
