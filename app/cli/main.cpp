// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg`, the command-line client: chooses the subcommand and hands over.
#include <algorithm>
#include <span>

#include <QCoreApplication>

#include "app/cli/Commands.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/words/Forms.h"
#include "app/cli/words/Rephrase.h"
#include "app/cli/words/Suggest.h"
#include "app/program/Process.h"

using namespace dsmsg;
using namespace dsmsg::cli;

namespace {

QStringList commandNames()
{
    QStringList names{u"help"_s};
    for (const Command* command : commands())
        names.append(QLatin1String(command->name));
    return names;
}

QString help()
{
    QString page = u"usage: dsmsg COMMAND [OPTIONS]\n\n"
                   "The command-line client of dsmsg, a fault-tolerant messaging system.\n"_s;
    for (const CommandGroup& group : commandGroups()) {
        page += filled("\n%1:\n", group.title);
        for (const Command* command : group.commands)
            page +=
                u"  %1  %2\n"_s.arg(QLatin1String(command->name), -10).arg(QLatin1String(command->summary));
    }
    return page +
           u"\n"
           "Nouns share the verbs list, show, create, set, remove, purge, pause and resume, as in: dsmsg queue pause orders.\n"
           "dsmsg COMMAND --help explains a command. Commands that ask a cluster take --node (default: $DSMSG_NODES).\n\n"
           "Exit codes (dsmsg help exit-codes):\n"_s +
           exitCodesPage();
}

/// The command for a word that other programs use; else `word`.
QString commandFor(const QString& word)
{
    for (const char* row :
         {"pub publish produce enqueue push", "tail sub subscribe", "work worker consume", "hook webhook",
          "mqtt topic user session client device retained", "status health concern", "queue dlq",
          "cluster node member", "schedule cron", "flow workflow graph"}) {
        const QStringList words = wordsOf(row);
        if (std::ranges::any_of(words, [&word](const QString& one) { return isNumberOf(word, one); }))
            return words.first();
    }
    return word;
}

/// Reports that the first of `words` is no command, and suggests the closest of `known`.
int unknownCommand(const QStringList& words, const QStringList& known)
{
    const QString& name = words.first();
    QString hint = didYouMean(commandFor(name), known);
    if (const Command* noun = findCommand(words.value(1))) {
        for (const QString& verb : noun->commandLine().verbs()) {
            if (sameVerbs(name).contains(verb))
                hint = filled("; did you mean 'dsmsg %1 %2'?", noun->name, verb);
        }
    }
    complain(filled("no command '%1'%2 See: dsmsg --help", printable(name), hint.isEmpty() ? u"."_s : hint));
    return ExitCode::Usage;
}

/// `dsmsg help [COMMAND|exit-codes [--json]]`.
int runHelp(const QStringList& words)
{
    const QString topic = words.value(0);
    if (topic.isEmpty() || topic == "--help"_L1) {
        print(help());
        return ExitCode::Ok;
    }
    if (topic == "exit-codes"_L1) {
        words.contains("--json"_L1) ? print(exitCodesJson()) : print(exitCodesPage());
        return ExitCode::Ok;
    }
    const Command* command = findCommand(topic);
    if (command == nullptr)
        return unknownCommand(words, commandNames() + QStringList{u"exit-codes"_s});
    return command->commandLine().parse({u"--help"_s}).value_or(ExitCode::Ok);
}

/// Options may stand before the command too: puts the command first, if there is one behind them.
QStringList commandFirst(QStringList arguments)
{
    qsizetype first = -1;
    for (qsizetype at = 0; at < arguments.size(); ++at) {
        const Command* command = findCommand(arguments[at]);
        if (command == nullptr)
            continue;
        first = first < 0 ? at : first;
        if (!command->commandLine().areOptions(arguments.first(at)))
            continue;
        first = at;
        break;
    }
    // If no command knows these options, the first command that is named reports the error.
    if (first > 0 && arguments.first().startsWith(QLatin1Char('-')))
        arguments.move(first, 0);
    return arguments;
}

/// Runs the command line, and returns the exit code.
int obey()
{
    QStringList arguments = QCoreApplication::arguments().mid(1);
    if (arguments.value(0) == "--version"_L1) {
        print(QByteArrayLiteral("dsmsg " DSMSG_VERSION));
        return ExitCode::Ok;
    }
    if (arguments.value(0) == "--help"_L1 || arguments.value(0) == "-h"_L1)
        return runHelp({});
    arguments = commandFirst(arguments);
    const QString name = arguments.value(0);
    if (name == "help"_L1)
        return runHelp(arguments.mid(1));
    if (name.isEmpty()) {
        complain(u"no command given. See: dsmsg --help"_s);
        return ExitCode::Usage;
    }
    const Command* command = findCommand(name);
    if (command == nullptr)
        return unknownCommand(arguments, commandNames());
    CommandLine line = command->commandLine();
    if (const auto done = line.parse(arguments.mid(1)))
        return *done;
    if (const auto wrong = rephrase(line, name))
        return *wrong;
    return command->run(line);
}

/// Refuses arguments that are not UTF-8: Qt would silently replace the invalid bytes.
std::optional<int> complainOfOtherText(std::span<char*> arguments)
{
    const auto other = std::ranges::find_if_not(
        arguments, [](const char* argument) { return QByteArrayView(argument).isValidUtf8(); });
    if (other == arguments.end())
        return std::nullopt;
    complain(filled("argument %1 is not UTF-8: set the terminal to UTF-8, or convert the text, for example "
                    "with iconv -f WINDOWS-1252 -t UTF-8. See: dsmsg --help",
                    other - arguments.begin() + 1));
    return ExitCode::Usage;
}

} // namespace

int main(int argc, char* argv[])
{
    dsmsg::app::beginProcess();
    if (const auto wrong = complainOfOtherText({argv + 1, argv + std::max(argc, 1)}))
        dsmsg::app::endProcess(*wrong);
    const QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(u"dsmsg"_s);
    dsmsg::app::endProcess(obey());
}
