// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg apply`: makes the cluster match a file.
#include <csignal>

#include <QFile>

#include "app/cli/Commands.h"
#include "app/cli/apply/Plan.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/token/SecretFile.h"
#include "app/drafts/ReadToEnd.h"

namespace dsmsg::cli {

namespace applyParts {

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "apply",
        "FILE [OPTIONS]",
        "Makes the cluster match a TOML file; - is standard input. dsmsg export writes such a file. Its sections are\n"
        "[queue.NAME], [group.QUEUE.NAME], [schedule.QUEUE.NAME], [endpoint.NAME], [hook.NAME], [[rule]], [room] and\n"
        "[token.NAME]. The keys are the fields of the HTTP API. A setting that is left out gets its default, except\n"
        "paused and secrets. Write a payload with null or very large numbers as message.payload_json.\n\n"
        "A secret is { file = \"FILE\" }, relative to the TOML file, or { env = \"VARIABLE\" }. With optional = true, the\n"
        "current secret stays if the file or variable is missing. A new token's file is created if it is missing.\n"
        "Only --rotate replaces a secret, or gives an existing secret to a token or hook that was revoked or removed.\n\n"
        "A node validates all changes before the first one is made. --prune removes only what your token may change. It\n"
        "keeps the room, and tokens that expire, have the right administer or backup, or are named chart-*. A queue that\n"
        "has had jobs stays, with default settings.\n\n"
        "Exit codes: 0 done; 1 refused, not confirmed, or --check has found a difference; 2 wrong usage, or a mistake\n"
        "in the file; 3 no answer in time; 4 no answer to a change; 130 interrupted.",
        "  dsmsg apply cluster.toml --dry-run\n"
        "  dsmsg apply cluster.toml\n"
        "  dsmsg apply cluster.toml --prune --yes",
        "",
        CommandLine::Operand::Path};
    static constexpr CommandLine::Option options[] = {
        {"dry-run", "", "only show what would change"},
        {"check", "", "like --dry-run, with exit code 1 if anything would change"},
        {"rotate", "", "apply the file's secrets, even if the cluster has since replaced or revoked them"},
        {"prune", "", "also remove everything that is not in the file"},
        {"yes", "",
         "prune, remove messages by a rule or the room, or lock out senders, without asking; a script needs it for that"},
    };
    return CommandLine(page, {options});
}

Result<TomlValue> readFile(const QString& path, const QString& name)
{
    constexpr qsizetype bytesMax = qsizetype{64} << 20;
    QFile file(path);
    QString why = u"it is larger than 64 MiB"_s;
    if (path != u"-" && !file.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        why = file.errorString();
    else if (const auto bytes = drafts::readToEnd(file.isOpen() ? file.handle() : 0, bytesMax); !bytes)
        why = texts::of(bytes.error().text);
    else if (bytes->size() <= bytesMax)
        return readToml(name, *bytes);
    return Error{Error::Kind::Invalid, filled("cannot read %1: %2. Check the path", name, why).toStdString()};
}

QString shownValue(const QString& json, const QString& type)
{
    return json.isEmpty() ? u"(secret)"_s : json == u"null" ? u"(none)"_s : inToml(json, type);
}

QString inWords(const Step& step, const Target& target)
{
    constexpr std::array signs{"+", "~", "-"};
    const Settings& types = target.typesOf(*step.thing.kind);
    QStringList lines{filled("%1 %2", signs.at(std::size_t(step.action)), step.thing.title())};
    for (auto at = step.after.begin(); at != step.after.end(); ++at) {
        const QString type = types.at(at.key());
        lines.append(filled(step.action == Step::Action::Create ? "    %1 = %3" : "    %1: %2 -> %3",
                            at.key(), shownValue(step.before.at(at.key()), type),
                            shownValue(at.value(), type)));
    }
    if (!step.note.isEmpty())
        lines.append(filled("    ! %1", step.note));
    for (QString& line : lines)
        line = printable(line);
    return lines.join(u'\n');
}

QString asJson(Settings values)
{
    for (QString& value : values)
        value = value.isEmpty() ? u"\"(secret)\""_s : value.replace(u'\n', u' ').replace(u'\r', u' ');
    return objectOf(values);
}

void show(const Step& step, const Target& target, const CommandLine& line)
{
    constexpr std::array actions{"create", "change", "remove"};
    if (!line.isSet("json"))
        return print(inWords(step, target));
    QStringList names;
    for (const QString& name : step.thing.names)
        names.append(inQuotes(name));
    print(filled(R"({"action":"%1","kind":"%2","names":[%3],"before":%4,"after":%5,"note":%6})",
                 actions.at(std::size_t(step.action)), step.thing.kind->name, names.join(u','),
                 asJson(step.before), asJson(step.after),
                 step.note.isEmpty() ? u"null"_s : inQuotes(step.note))
              .toUtf8());
}

Impact impactOf(const Steps& steps, const Target& target)
{
    QStringList removals;
    for (const Step& step : steps) {
        if (step.prunes || step.needsConsent)
            removals.append(inWords(step, target));
    }
    return {removals.join(u'\n'), removals.isEmpty() ? Impact::Consent::None : Impact::Consent::Always};
}

/// The secret is in its file before the cluster has it, so that a repeated command finds it there.
bool makeSecret(Step& step)
{
    const auto file = SecretFile::prepare(step.newSecretFile);
    if (const auto stored = file ? file->replace() : file.error(); !stored) {
        complain(printable(texts::of(stored.error().text)));
        return false;
    }
    step.request.body.set("token", inQuotes(QString::fromUtf8(file->secret)));
    return true;
}

/// A signal lets the request in flight end, so that the output is what was done. A second one ends the
/// program.
int take(Steps& steps, Target& target, const CommandLine& line)
{
    static volatile std::sig_atomic_t isStopped = 0;
    struct sigaction once = {};
    once.sa_handler = [](int) { isStopped = 1; };
    once.sa_flags = int(SA_RESETHAND | SA_RESTART);
    ::sigaction(SIGINT, &once, nullptr);
    ::sigaction(SIGTERM, &once, nullptr);

    bool isOpen = target.isOpen();
    std::size_t done = 0;
    for (Step& step : steps) {
        int code = isStopped != 0 ? ExitCode::Interrupted : ExitCode::Refused;
        if (isStopped == 0 && (step.newSecretFile.isEmpty() || makeSecret(step))) {
            target.ask(step.request);
            code = target.exitCode() == ExitCode::Unreachable ? ExitCode::Undecided : target.exitCode();
        }
        if (code != ExitCode::Ok) {
            complain(
                printable(filled("stopped at the %1, after %2 of %3 changes. Run the command again to finish",
                                 step.thing.title(), done, steps.size())));
            return code;
        }
        show(step, target, line);
        ++done;
        if (step.thing.kind->is("token") && std::exchange(isOpen, false)) {
            target.useToken(unquoted(step.request.body.at("token")));
            complain(u"the cluster now requires authentication: every client needs a token"_s);
        }
    }
    return ExitCode::Ok;
}

int run(const CommandLine& line)
{
    if (line.positional().size() != 1)
        return line.wrongUsage(u"name one TOML file, or - for standard input"_s);
    const QString path = line.positional().first();
    const QString name = path == u"-" ? u"stdin"_s : path;
    const auto options = line.clientOptions();
    if (!options)
        return ExitCode::Usage;
    const auto file = readFile(path, name);
    if (!file) {
        complain(printable(texts::of(file.error().text)));
        return ExitCode::Usage;
    }
    if (line.isSet("prune") && file->items.empty())
        return line.wrongUsage(
            u"the file is empty, so --prune would remove everything; if you mean that, write [queue] in it"_s);

    Target target(*options);
    if (!target.ok())
        return target.exitCode();
    Mistakes mistakes;
    const Things wanted = readThings(*file, path, target, mistakes);
    Steps steps =
        plan(target, wanted, line.isSet("prune") ? Target::Extent::All : Target::Extent::Wanted, mistakes);
    if (!target.ok())
        return target.exitCode();
    for (const auto& [at, mistake] : mistakes)
        complain(printable(filled(at == 0 ? "%1: %3" : "%1, line %2: %3", name, at, mistake)));
    if (!mistakes.empty()) {
        complain(u"nothing was changed"_s);
        return ExitCode::Usage;
    }
    if (steps.empty() && !line.isSet("json"))
        print(u"nothing to change"_s);
    bool lacksRotate = false;
    for (const Step& step : steps) {
        if (step.needsRotate != nullptr && !line.isSet("rotate")) {
            complain(printable(filled("%1: %2", step.thing.title(), step.needsRotate)));
            lacksRotate = true;
        }
    }
    if (line.isSet("dry-run") || line.isSet("check")) {
        for (const Step& step : steps)
            show(step, target, line);
        return line.isSet("check") && !steps.empty() ? ExitCode::Refused : ExitCode::Ok;
    }
    if (lacksRotate) {
        complain(u"nothing was changed"_s);
        return ExitCode::Refused;
    }
    const auto refused = withoutConsent(line, [&] { return impactOf(steps, target); });
    return refused ? *refused : take(steps, target, line);
}

} // namespace applyParts

const Command applyCommand{"apply", "make queues, schedules, webhooks, rules and tokens match a file",
                           applyParts::commandLine, applyParts::run};

} // namespace dsmsg::cli
