// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/arguments/Toml.h"

#include <toml++/toml.h>

#include <cmath>
#include <map>
#include <sstream>

#include <QDir>
#include <QLocale>

#include "app/cli/output/Texts.h"
#include "app/program/TomlText.h"

namespace dsmsg::cli {

namespace {

void convert(const toml::node& node, TomlValue& value)
{
    value.line = int(node.source().begin.line);
    value.type = TomlValue::Type::Other;
    if (const toml::table* table = node.as_table()) {
        value.type = TomlValue::Type::Table;
        std::multimap<toml::source_position, toml::table::const_iterator> inOrder;
        for (auto member = table->begin(); member != table->end(); ++member)
            inOrder.emplace(member->first.source().begin, member);
        for (const auto& [place, member] : inOrder) {
            value.items.emplace_back().key = QString::fromUtf8(member->first.str());
            convert(member->second, value.items.back());
        }
    } else if (const toml::array* list = node.as_array()) {
        value.type = TomlValue::Type::List;
        for (const toml::node& element : *list)
            convert(element, value.items.emplace_back());
    } else if (const auto* whole = node.as_integer()) {
        value.text = QString::number(whole->get());
    } else if (const auto* real = node.as_floating_point()) {
        if (std::isfinite(real->get()))
            value.text = QString::number(real->get(), 'g', QLocale::FloatingPointShortest);
        if (!value.text.isEmpty() && !value.text.contains(u'.') && !value.text.contains(u'e'))
            value.text += u".0";
    } else if (const auto* flag = node.as_boolean()) {
        value.text = flag->get() ? u"true"_s : u"false"_s;
    } else {
        std::ostringstream text;
        if (const auto* string = node.as_string())
            text << string->get();
        else if (const auto* date = node.as_date())
            text << date->get();
        else if (const auto* time = node.as_time())
            text << time->get();
        else
            text << node.as_date_time()->get();
        value.type = TomlValue::Type::Text;
        value.text = QString::fromStdString(text.str());
    }
}

} // namespace

Result<TomlValue> readToml(const QString& path, const QByteArray& content)
{
    const auto text = app::tomlText({content.constData(), std::size_t(content.size())});
    if (!text)
        return Error{Error::Kind::Invalid, path.toStdString() + ": " + text.error().text};
    try {
        TomlValue all;
        convert(toml::parse(*text), all);
        return all;
    } catch (const toml::parse_error& error) {
        return Error{Error::Kind::Invalid,
                     filled("%1, line %2: %3", path, error.source().begin.line, error.what()).toStdString()};
    }
}

QString locatedBeside(const QString& file, const QString& path)
{
    if (path.startsWith("~/"_L1))
        return QDir::homePath() + path.mid(1);
    return QFileInfo(file).dir().filePath(path);
}

} // namespace dsmsg::cli
