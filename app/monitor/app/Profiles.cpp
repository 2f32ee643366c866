// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/app/Profiles.h"

#include <algorithm>

#include <QLocale>
#include <QSet>
#include <QUuid>
#include <QVariantMap>

#include "app/cli/arguments/Destination.h"
#include "app/cli/arguments/Profiles.h"
#include "app/monitor/cluster/NodeAddress.h"
#include "core/client/Access.h"
#include "core/client/Endpoints.h"

namespace dsmsg::monitor {

namespace {

constexpr int longestName = 60;
constexpr int longestUrls = 2000;
const auto listKey = QStringLiteral("profiles");
const auto lastKey = QStringLiteral("last_cluster");

/// The addresses without what does not matter: order, spaces, a scheme that was left out, a slash at the end.
QSet<QUrl> addresses(const QString& urls)
{
    const QList<QUrl> read = readAddresses(urls).urls;
    return {read.begin(), read.end()};
}

} // namespace

Profiles::Profiles(QSettings& store, QObject* parent)
    : RowModel(parent)
    , store_(store)
    , profiles_(
          *this,
          {{"name", &Profile::name},
           {"urls", &Profile::urls},
           {"colour", &Profile::colour},
           {"iconName", &Profile::icon},
           {"lastUsed", // "" never
            [](const Profile& profile) {
                return profile.lastUsed.isValid() ? QLocale().toString(profile.lastUsed, QLocale::ShortFormat)
                                                  : QString();
            }},
           {"isCurrent",
            [this](const Profile& profile) { return current_ >= 0 && &profiles_[current_] == &profile; }},
           {"authority", &Profile::authority},
           {"sharedAs", &Profile::sharedAs},
           {"hasToken", [](const Profile& profile) { return !profile.tokenEntry.isEmpty(); }}})
{
    read();
}

void Profiles::read()
{
    const int size = std::min(store_.beginReadArray(listKey), capacity);
    for (int row = 0; row < size; ++row) {
        store_.setArrayIndex(row);
        Profile profile{.name = store_.value(QStringLiteral("name")).toString().left(longestName),
                        .urls = store_.value(QStringLiteral("urls")).toString().left(longestUrls),
                        .colour = std::clamp(store_.value(QStringLiteral("colour")).toInt(), 0, 7),
                        .icon = store_.value(QStringLiteral("icon")).toString(),
                        .authority = store_.value(QStringLiteral("authority")).toString(),
                        .tokenEntry = store_.value(QStringLiteral("token_entry")).toString(),
                        .lastUsed = store_.value(QStringLiteral("last_used")).toDateTime(),
                        .sharedAs = store_.value(QStringLiteral("shared_as")).toString(),
                        .tokenFile = store_.value(QStringLiteral("token_file")).toString()};
        if (!profile.name.isEmpty() && !profile.urls.isEmpty())
            profiles_.insert(count(), std::move(profile));
    }
    store_.endArray();
}

void Profiles::write()
{
    store_.remove(listKey);
    store_.beginWriteArray(listKey, count());
    for (int row = 0; row < count(); ++row) {
        const Profile& profile = profiles_[row];
        store_.setArrayIndex(row);
        store_.setValue(QStringLiteral("name"), profile.name);
        store_.setValue(QStringLiteral("urls"), profile.urls);
        store_.setValue(QStringLiteral("colour"), profile.colour);
        store_.setValue(QStringLiteral("icon"), profile.icon);
        store_.setValue(QStringLiteral("authority"), profile.authority);
        store_.setValue(QStringLiteral("token_entry"), profile.tokenEntry);
        store_.setValue(QStringLiteral("last_used"), profile.lastUsed);
        store_.setValue(QStringLiteral("shared_as"), profile.sharedAs);
        store_.setValue(QStringLiteral("token_file"), profile.tokenFile);
    }
    store_.endArray();
}

QString Profiles::readShared()
{
    const auto file = cli::readProfileFile();
    problem_ = file ? QString() : QString::fromStdString(file.error().text);
    for (int row = count() - 1; file && row >= 0; --row) {
        if (!profiles_[row].sharedAs.isEmpty() && !file->names.contains(profiles_[row].sharedAs))
            remove(row);
    }
    for (const QString& name : file ? file->names : QStringList()) {
        if (const QString wrong = name.isEmpty() ? QString() : share(name); !wrong.isEmpty())
            problem_ = tr("The dsmsg profile \"%1\" was skipped: %2").arg(name, wrong);
    }
    Q_EMIT problemChanged();
    return problem_;
}

/// Adds or updates the row of that profile of the file. Returns what is wrong, "" when nothing is.
QString Profiles::share(const QString& name)
{
    const auto read = cli::readProfile(name);
    if (!read)
        return QString::fromStdString(read.error().text);
    const auto nodes =
        client::parseEndpoints(read->nodes.isEmpty() ? QString::fromLatin1(cli::defaultNodes) : read->nodes);
    if (!nodes)
        return QString::fromStdString(nodes.error().text);
    // As on the command line, one https address keeps the token from every plain connection.
    const bool encrypts =
        std::ranges::any_of(*nodes, isSecure) || (nodes->first().scheme().isEmpty() && !read->ca.isEmpty());
    const bool isLocal = std::ranges::all_of(*nodes, client::isLoopback);
    QStringList urls;
    for (QUrl node : *nodes) {
        if (node.scheme().isEmpty() && (encrypts || isLocal))
            node.setScheme(encrypts ? QStringLiteral("https") : QStringLiteral("http"));
        node.setPort(node.port(isSecure(node) ? 443 : 80));
        urls.append(node.scheme().isEmpty() ? node.authority()
                                            : (encrypts ? secured(node) : node).toString());
    }
    const int row = int(std::ranges::find(profiles_, name, &Profile::sharedAs) - profiles_.begin());
    if (row == capacity)
        return tr("the monitor keeps at most %1 profiles").arg(capacity);
    Profile made = row < count() ? profiles_[row] : Profile();
    if (row == count()) {
        made.name = rowOfName(name) < 0 ? name : name + QStringLiteral(" (dsmsg)");
        made.colour = row % 8;
        made.icon = QStringLiteral("terminal");
        made.sharedAs = name;
    }
    made.urls = urls.join(u',');
    made.authority = read->ca;
    made.tokenFile = read->tokenFile;
    if (row < count() && made == profiles_[row])
        return {};
    row < count() ? profiles_.set(row, made) : profiles_.insert(row, made);
    write();
    return {};
}

int Profiles::find(const QString& name) const
{
    const auto shared = std::ranges::find(profiles_, name, &Profile::sharedAs);
    return shared == profiles_.end() || name.isEmpty() ? rowOfName(name) : int(shared - profiles_.begin());
}

QString Profiles::save(int row, const QString& name, const QString& urls, int colour, const QString& icon,
                       const QString& authority)
{
    Profile made = row >= 0 && row < count() ? profiles_[row] : Profile();
    made.name = name.trimmed().left(longestName);
    made.urls = urls.trimmed().left(longestUrls);
    made.colour = std::clamp(colour, 0, 7);
    made.icon = icon;
    made.authority = authority.trimmed();
    if (made.name.isEmpty())
        return tr("Give it a name.");
    if (!made.sharedAs.isEmpty() &&
        (made.urls != profiles_[row].urls || made.authority != profiles_[row].authority))
        return tr("This profile is shared with dsmsg. Change its nodes and its CA in profiles.toml.");
    if (const QString problem = readAddresses(made.urls).problem; !problem.isEmpty())
        return problem;
    if (const int same = rowOfName(made.name); same >= 0 && same != row)
        return tr("A profile with this name exists. Choose another name.");
    if (row >= 0 && row < count()) {
        profiles_.set(row, made);
        if (row == current_)
            Q_EMIT currentChanged();
    } else {
        if (count() >= capacity)
            return tr("There are %1 profiles already, which is the limit. Remove one first.").arg(capacity);
        profiles_.insert(count(), made);
    }
    write();
    return {};
}

void Profiles::remove(int row)
{
    if (row < 0 || row >= count())
        return;
    forgetToken(row);
    const bool movesCurrent = row <= current_;
    if (movesCurrent)
        current_ = row == current_ ? -1 : current_ - 1;
    profiles_.remove(row);
    write();
    if (movesCurrent)
        Q_EMIT currentChanged();
}

void Profiles::noteConnected(const QString& urls)
{
    store_.setValue(lastKey, urls.left(longestUrls));
    const int row = rowOfUrls(urls);
    setCurrent(row);
    prefer(row);
}

QString Profiles::tokenEntry(int row)
{
    if (row < 0 || row >= count())
        return {};
    Profile& profile = profiles_.edit(row);
    if (profile.tokenEntry.isEmpty()) {
        profile.tokenEntry = QUuid::createUuid().toString(QUuid::WithoutBraces);
        write();
        profiles_.changed(row, row, {"hasToken"});
    }
    return profile.tokenEntry;
}

void Profiles::forgetToken(int row)
{
    if (row < 0 || row >= count() || profiles_[row].tokenEntry.isEmpty())
        return;
    const QString entry = std::exchange(profiles_.edit(row).tokenEntry, QString());
    write();
    profiles_.changed(row, row, {"hasToken"});
    Q_EMIT tokenForgotten(entry);
}

void Profiles::prefer(int row)
{
    if (row < 0 || row >= count())
        return;
    profiles_.edit(row).lastUsed = QDateTime::currentDateTime();
    profiles_.changed(row, row, {"lastUsed"});
    write();
}

void Profiles::noteDisconnected()
{
    store_.remove(lastKey);
    setCurrent(-1);
}

QString Profiles::lastUrls() const
{
    return store_.value(lastKey).toString();
}

std::optional<Profile> Profiles::of(const QString& urls) const
{
    const int row = rowOfUrls(urls);
    if (row < 0)
        return std::nullopt;
    const Profile& profile = profiles_[row];
    return addresses(profile.urls).contains(addresses(urls)) ? std::optional(profile) : std::nullopt;
}

/// The most recently used profile with exactly these nodes, else the first profile that shares a node.
int Profiles::rowOfUrls(const QString& urls) const
{
    const QSet<QUrl> wanted = addresses(urls);
    int exact = -1;
    for (int row = 0; row < count(); ++row) {
        const Profile& profile = profiles_[row];
        const bool later = exact < 0 || profile.lastUsed > profiles_[exact].lastUsed;
        if (later && addresses(profile.urls) == wanted)
            exact = row;
    }
    if (exact >= 0)
        return exact;
    const auto shared = std::ranges::find_if(
        profiles_, [&](const Profile& profile) { return addresses(profile.urls).intersects(wanted); });
    return shared == profiles_.end() ? -1 : static_cast<int>(shared - profiles_.begin());
}

int Profiles::rowOfName(const QString& name) const
{
    const auto found = std::ranges::find(profiles_, name, &Profile::name);
    return found == profiles_.end() ? -1 : static_cast<int>(found - profiles_.begin());
}

void Profiles::setCurrent(int row)
{
    if (row == current_)
        return;
    const int before = std::exchange(current_, row);
    for (const int changed : {before, row})
        if (changed >= 0)
            profiles_.changed(changed, changed, {"isCurrent"});
    Q_EMIT currentChanged();
}

QString Profiles::currentName() const
{
    return current_ < 0 ? QString() : profiles_[current_].name;
}

int Profiles::currentColour() const
{
    return current_ < 0 ? -1 : profiles_[current_].colour;
}

QString Profiles::currentIcon() const
{
    return current_ < 0 ? QString() : profiles_[current_].icon;
}

} // namespace dsmsg::monitor
