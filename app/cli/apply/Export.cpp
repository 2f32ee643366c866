// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg export`: writes the file for `dsmsg apply`.
#include <QFileInfo>
#include <QRegularExpression>

#include "app/cli/Commands.h"
#include "app/cli/apply/Target.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/OutputFile.h"
#include "app/cli/output/Texts.h"
#include "core/client/Route.h"
#include "core/signing/Kind.h"

namespace dsmsg::cli {

namespace applyParts::exporting {

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "export", "[OPTIONS]",
        "Prints the settings that your token may change, as a file for dsmsg apply. It leaves out defaults, pauses, and\n"
        "tokens that expire. Each secret is written as a file name, and so is an endpoint's URL with a path, a query or a\n"
        "password. That file is needed only if the target cluster lacks the secret. Without the right administer the\n"
        "file is incomplete, and an empty export is refused. To copy messages, see dsmsg messages and dsmsg backup.\n\n"
        "Exit codes: 0 done; 1 refused; 2 wrong usage; 3 no answer in time.",
        "  dsmsg export\n"
        "  dsmsg export --out cluster.toml"};
    static constexpr CommandLine::Option options[] = {
        {"out", "FILE", "write to this file"},
        {"force", "", "with --out: replace an existing file"},
    };
    return CommandLine(page, {options});
}

QString secretLine(const Thing& thing, const QString& key)
{
    return filled("%1 = { file = \"%2-%3.%4\", optional = true }", key, thing.kind->name,
                  client::inUrl(thing.names.first()), QString(key).remove(u'"'));
}

/// TOML has neither null nor large numbers, so any JSON but a plain text is kept as it is, in quotes.
QString exactLine(const QString& key, const QString& json)
{
    static const QRegularExpression needsEscape(u"['\\p{Cc}]"_s);
    if (json == inQuotes(unquoted(json)))
        return filled("%1 = %2", key, json);
    return filled("%1_json = %2", key, json.contains(needsEscape) ? inQuotes(json) : filled("'%1'", json));
}

QStringList linesOf(const Thing& thing, const Target& target)
{
    const Settings& types = target.typesOf(*thing.kind);
    const Settings defaults = target.defaultsOf(thing);
    const signing::Kind* const source = signing::kindNamed(unquoted(thing["from"]).toStdString());
    QStringList lines;
    for (auto type = types.begin(); type != types.end(); ++type) {
        const QString& key = type.key();
        const QString json = thing.settings.at(key);
        if (*type == u"secrets") {
            for (const QString& name : elementsOf(thing["header_names"]))
                lines.append(secretLine(thing, filled("%1.%2", key, asKey(unquoted(name)))));
        } else if (*type == u"secret" || isSecretUrl(*thing.kind, key, json)) {
            if (key != u"verify_token" || (source != nullptr && source->getCheck() != nullptr))
                lines.append(secretLine(thing, key));
        } else if (key != u"paused" && json != defaults.at(key)) {
            lines.append(*type == u"json" ? exactLine(key, json)
                                          : filled("%1 = %2", key, inToml(json, *type)));
        }
    }
    return lines;
}

int run(const CommandLine& line)
{
    if (!line.positional().isEmpty() || line.isSet("json"))
        return line.wrongUsage(u"export prints TOML; to write it to a file, give --out FILE"_s);
    const auto options = line.clientOptions();
    if (!options)
        return ExitCode::Usage;
    if (const QFileInfo out(line.text("out")); out.isFile() && out.size() > 0 && !line.isSet("force")) {
        complain(printable(
            filled("%1 already exists; name another file, or add --force to replace it", out.filePath())));
        return ExitCode::Refused;
    }
    Target target(*options);
    const Things things = target.inventory({}, Target::Extent::All);
    if (!target.ok())
        return target.exitCode();
    if (!target.token().administers()) {
        complain(filled(
            "%1: your token lacks the right administer, which hooks, rules, the room and tokens need. A queue "
            "needs consume:NAME, and an endpoint needs endpoint:NAME",
            things.isEmpty() ? "there is nothing to export" : "the export is incomplete"));
        if (things.isEmpty())
            return ExitCode::Refused;
    }
    QString text = u"# Settings for dsmsg apply."_s;
    for (const Kind& kind : kinds()) {
        for (const Thing& thing : things) {
            if (thing.kind != &kind || !thing.settings.is("expires", "null"))
                continue;
            const QStringList lines = linesOf(thing, target);
            if (lines.isEmpty() && kind.is("group"))
                continue;
            QString section = QLatin1String(kind.section);
            if (kind.depth > 0)
                section = filled("[%1.%2]", kind.name, thing.title().section(u' ', 1));
            text += filled("\n\n%1", (QStringList(section) += lines).join(u'\n'));
        }
    }
    if (line.isSet("out"))
        return writeFile(line.text("out"), text.toUtf8().append('\n')) ? ExitCode::Ok : ExitCode::Refused;
    print(text.toUtf8());
    return ExitCode::Ok;
}

} // namespace applyParts::exporting

const Command exportCommand{"export", "export the cluster's settings as a file for apply",
                            applyParts::exporting::commandLine, applyParts::exporting::run};

} // namespace dsmsg::cli
