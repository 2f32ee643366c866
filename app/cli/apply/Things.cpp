// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/apply/Things.h"

#include <cmath>

#include <QRegularExpression>
#include <QUrl>

#include "app/cli/output/Texts.h"
#include "core/base/Json.h"

namespace dsmsg::cli::applyParts {

namespace {

// clang-format off
constexpr Kind kindRows[kindCount] = {
    {"queue", "[queue.NAME]", 1, "", "/queue/{name}", "", "PUT /queue/{name}", "PUT /queue/{name}", "DELETE /queue/{name}?forget=true"},
    {"group", "[group.QUEUE.NAME]", 2, "group", "/queue/{name}/groups", "groups", "POST /queue/{name}/groups", "POST /queue/{name}/groups", ""},
    {"schedule", "[schedule.QUEUE.NAME]", 2, "name", "/queue/{name}/schedules", "schedules", "PUT /queue/{name}/schedules", "", "DELETE /queue/{name}/schedules", "message.recipient"},
    {"endpoint", "[endpoint.NAME]", 1, "name", "/endpoints", "endpoints", "POST /endpoints", "PUT /endpoints/{name}", "DELETE /endpoints/{name}"},
    {"hook", "[hook.NAME]", 1, "name", "/cluster/hooks", "hooks", "POST /cluster/hooks", "PUT /cluster/hooks/{name}", "DELETE /cluster/hooks/{name}", "to", "its source is refused from now on"},
    {"rule", "[[rule]]", 0, "", "/cluster/retention", "rules filter_rules quotas", "POST /cluster/retention", "", "DELETE /cluster/retention"},
    {"room", "[room]", 0, "", "/cluster/room", "", "POST /cluster/room", "", ""},
    {"token", "[token.NAME]", 1, "name", "/tokens", "tokens", "POST /tokens", "PUT /tokens/{name}", "DELETE /tokens/{name}", "", "its resources are left as orphans, and its endpoints are disabled"},
};
// clang-format on

QString fromView(std::string_view text)
{
    return QString::fromUtf8(text.data(), qsizetype(text.size()));
}

void addMembers(Settings& all, std::string_view object, const QString& prefix, int depth)
{
    forEachMember(object, [&](std::string_view name, const JsonValue& value) {
        const QString key = unquoted(fromView(name));
        if (value.kind == JsonKind::Object && depth > 0 && key != u"payload" && key != u"headers")
            addMembers(all, value.raw, filled("%1%2.", prefix, key), depth - 1);
        else
            all.put(prefix + key, fromView(value.raw));
        return true;
    });
}

/// In the largest of `units` that divides it; none does: the JSON stays.
QString inUnits(const QString& json, std::string_view units, const std::array<qint64, 4>& sizes)
{
    const double value = json.toDouble();
    for (std::size_t i = 0; i < sizes.size() && value > 0 && value < 0x1p53; ++i) {
        if (std::fmod(value, double(sizes.at(i))) == 0)
            return filled("\"%1%2\"", qint64(value) / sizes.at(i), fromView(units.substr(i, 1)));
    }
    return json;
}

} // namespace

std::span<const Kind> kinds()
{
    return kindRows;
}

std::size_t Kind::index() const
{
    return std::size_t(this - kindRows);
}

QString Settings::at(const QString& key) const
{
    return value(key, u"null"_s);
}

QString Settings::at(const char* key) const
{
    return at(texts::of(key));
}

bool Settings::is(const char* key, const char* json) const
{
    return at(key) == QLatin1String(json);
}

bool Settings::has(const char* key) const
{
    return contains(texts::of(key));
}

void Settings::set(const char* key, const QString& json)
{
    put(texts::of(key), json);
}

void Settings::put(const QString& key, const QString& json)
{
    insert(key, json);
}

QString Thing::title() const
{
    QStringList keys;
    for (const QString& name : names)
        keys.append(asKey(name));
    if (kind->is("rule"))
        return filled("rule for %1", keys.isEmpty() ? u"all messages"_s : keys.join(u' '));
    return filled("%1 %2", kind->name, keys.join(u'.')).trimmed();
}

quint64 Thing::openJobs() const
{
    quint64 jobs = 0;
    for (const char* state : {"ready", "leased", "delayed", "dead", "blocked"})
        jobs += (*this)[state].toULongLong();
    return jobs;
}

void nameRule(Thing& rule)
{
    for (const char* key : {"recipient", "filter"}) {
        if (rule[key] != u"null")
            rule.names << QLatin1String(key) << unquoted(rule[key]);
    }
}

bool isOwnedQueue(const QString& name)
{
    return name.startsWith(u"$endpoint/") || name == u"$endpoints" || name.startsWith(u"$share/");
}

QString inQuotes(const QString& text)
{
    QString json(u'"');
    for (const QChar c : text) {
        if (c == u'"' || c == u'\\')
            json += u'\\';
        if (c.category() == QChar::Other_Control)
            json += filled("\\u%1", QString::number(c.unicode(), 16).rightJustified(4, u'0'));
        else
            json += c;
    }
    return json += u'"';
}

QString unquoted(const QString& json)
{
    return json.startsWith(u'"') ? fromView(decodeString(json.toStdString()).value_or("")) : QString();
}

QString asKey(const QString& name)
{
    static const QRegularExpression bare(u"\\A[A-Za-z0-9_-]+\\z"_s);
    return name.contains(bare) ? name : inQuotes(name);
}

Settings membersOf(const QString& json, int depth)
{
    Settings all;
    if (json.startsWith(u'{'))
        addMembers(all, json.toStdString(), {}, depth);
    return all;
}

QStringList elementsOf(const QString& json)
{
    QStringList all;
    if (json.startsWith(u'[')) {
        forEachElement(json.toStdString(), [&](const JsonValue& element) {
            all.append(fromView(element.raw));
            return true;
        });
    }
    return all;
}

QString objectOf(const Settings& settings)
{
    QStringList members;
    for (auto at = settings.begin(); at != settings.end();) {
        const QString outer = at.key().left(at.key().indexOf(u'.') + 1);
        if (outer.isEmpty()) {
            members.append(filled("\"%1\":%2", at.key(), at.value()));
            ++at;
            continue;
        }
        Settings inner;
        for (; at != settings.end() && at.key().startsWith(outer); ++at)
            inner.put(at.key().mid(outer.size()), at.value());
        members.append(filled("\"%1\":%2", outer.chopped(1), objectOf(inner)));
    }
    return filled("{%1}", members.join(u','));
}

QString inToml(const QString& json, const QString& type)
{
    if (json.startsWith(u'[') && type != u"json") {
        QStringList elements;
        for (const QString& element : elementsOf(json))
            elements.append(inToml(element, type));
        return filled("[%1]", elements.join(u", "));
    }
    if (json.startsWith(u'"'))
        return inQuotes(unquoted(json));
    if (type.startsWith(u"duration"))
        return inUnits(json, "dhms", {86400, 3600, 60, 1});
    return type == u"size" ? inUnits(json, "TGMK", {qint64{1} << 40, 1 << 30, 1 << 20, 1 << 10}) : json;
}

bool hasLogin(const QString& json)
{
    static const QRegularExpression login(u"\\A\"\\s*https?://[^/?#]*@"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    return json.contains(login);
}

bool isSecretUrl(const Kind& kind, const QString& key, const QString& json)
{
    if (key != u"url")
        return false;
    const QUrl url(unquoted(json));
    return hasLogin(json) || url.hasQuery() || url.hasFragment() ||
           (kind.is("endpoint") && url.path().size() > 1);
}

} // namespace dsmsg::cli::applyParts
