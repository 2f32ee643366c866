// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/arguments/Profiles.h"

#include <toml++/toml.h>

#include <QDir>
#include <QFile>

#include "app/cli/output/Texts.h"
#include "app/cli/words/Suggest.h"
#include "app/program/StateHome.h"
#include "core/base/PlainText.h"

namespace dsmsg::cli {

namespace profileParts {

const QString byDefault = u"default"_s;

Error wrong(const QString& path, const toml::source_region& where, const QString& what)
{
    return {Error::Kind::Invalid, filled("%1, line %2: %3", path, where.begin.line, what).toStdString()};
}

/// A string, or several joined by commas; empty when it is neither.
QString textOf(const toml::node& value)
{
    if (const auto text = value.value_exact<std::string>())
        return QString::fromStdString(*text).trimmed();
    QStringList all;
    if (const toml::array* list = value.as_array())
        list->for_each([&all](const toml::node& element) { all.append(textOf(element)); });
    return all.contains(QString()) ? QString() : all.join(QLatin1Char(','));
}

/// Resolves `path` as a shell would, but relative to the file that names it.
QString located(const QString& path, const QString& file)
{
    if (path.startsWith("~/"_L1))
        return QDir::homePath() + path.mid(1);
    return QFileInfo(file).dir().filePath(path);
}

Result<Profile> readTable(const toml::table& table, const QString& path)
{
    Profile profile;
    const QMap<QString, QString*> known{
        {u"nodes"_s, &profile.nodes}, {u"ca"_s, &profile.ca}, {u"token_file"_s, &profile.tokenFile}};
    for (const auto& [key, value] : table) {
        const QString name = QString::fromUtf8(key.str()).replace(QLatin1Char('-'), QLatin1Char('_'));
        if (!known.contains(name))
            return wrong(path, key.source(),
                         filled("a profile has nodes, ca and token_file, but no %1%2", name,
                                didYouMean(name, known.keys())));
        const QString text = textOf(value);
        if (text.isEmpty())
            return wrong(path, key.source(), filled("%1 is a text in quotes", name));
        *known.value(name) = name == "nodes"_L1 ? text : located(text, path);
    }
    return profile;
}

/// The names of all profiles; an error when something stands outside of them.
Result<QStringList> namesIn(const toml::table& all, const QString& path)
{
    QStringList names;
    for (const auto& [key, value] : all) {
        const QString name = QString::fromUtf8(key.str());
        if (value.is_table())
            names.append(name);
        else if (name != byDefault)
            return wrong(path, key.source(),
                         filled("%1 belongs below the name of a profile, such as [default]", name));
    }
    return names;
}

/// Fills `file`, and returns its tables. Unless `isNeeded`, a missing file counts as an empty one.
Result<toml::table> load(ProfileFile& file, bool isNeeded)
{
    const QString home = app::configHome();
    file.path = home + u"/dsmsg/profiles.toml"_s;
    QFile source(file.path);
    const bool exists = !home.isEmpty() && source.exists();
    if (!exists && !isNeeded)
        return toml::table();
    if (!exists || !source.open(QIODevice::ReadOnly))
        return Error{Error::Kind::Invalid, filled("cannot read the profiles in %1: %2", file.path,
                                                  exists ? source.errorString() : u"there is no such file"_s)
                                               .toStdString()};
    const auto text = plainText(source.readAll().toStdString());
    if (!text)
        return Error{Error::Kind::Invalid, file.path.toStdString() + ": " + text.error().text};
    toml::table all;
    try {
        all = toml::parse(*text);
    } catch (const toml::parse_error& error) {
        return wrong(file.path, error.source(), QString::fromUtf8(error.description()));
    }
    const auto names = namesIn(all, file.path);
    if (!names)
        return names.error();
    file.text = QString::fromStdString(*text);
    file.names = *names;
    file.hasDefault = all.contains(byDefault.toStdString());
    return all;
}

} // namespace profileParts

Result<ProfileFile> readProfileFile()
{
    ProfileFile file;
    if (const auto all = profileParts::load(file, false); !all)
        return all.error();
    return file;
}

Result<Profile> readProfile(const QString& name)
{
    using namespace profileParts;
    ProfileFile file;
    const auto all = load(file, !name.isEmpty());
    if (!all)
        return all.error();
    const QString chosen =
        !name.isEmpty()
            ? name
            : QString::fromStdString((*all)[byDefault.toStdString()].value_or(std::string("default")));
    if (const toml::table* table = (*all)[chosen.toStdString()].as_table())
        return readTable(*table, file.path);
    if (name.isEmpty() && !file.hasDefault)
        return Profile();
    return Error{Error::Kind::Invalid,
                 filled("%1 has no profile '%2', only: %3", file.path, chosen, file.names.join(", "_L1))
                     .toStdString()};
}

} // namespace dsmsg::cli
