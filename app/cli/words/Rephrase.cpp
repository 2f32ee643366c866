// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/words/Rephrase.h"

#include <algorithm>

#include <unistd.h>

#include "app/cli/arguments/ListOptions.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/ExitCode.h"
#include "app/cli/words/Forms.h"
#include "app/cli/words/Names.h"
#include "app/cli/words/Suggest.h"

namespace dsmsg::cli {

namespace rephraseParts {

/// What the first word names, in a command that also takes a name in the place of a verb; else null.
const Noun* firstName(const QString& command)
{
    if (command == "queue"_L1 || command == "job"_L1)
        return &nouns::queue;
    return command == "inbox"_L1 ? &nouns::inbox : nullptr;
}

bool isCompleteWithoutVerb(const CommandLine& line)
{
    const QLatin1String command(line.page().name);
    const QStringList words = line.positional();
    if (command == "job"_L1)
        return words.size() + line.isSet("seq") + line.isSet("state") + line.isSet("all") == 2;
    if (command == "room"_L1)
        return !line.verbs().contains(sameVerbs(words.first()).constFirst());
    if (command == "mqtt"_L1 && words.value(0) == "user"_L1)
        return words.size() == 2 &&
               (line.isSet("allow") || line.isSet("login") || line.isSet("password-file"));
    if (command == "mqtt"_L1)
        return words.size() == 2 && wordsOf("clients sessions retained").contains(words.first());
    return firstName(command) != nullptr &&
           (line.isSet("revive") || (words.size() == 1 && !hasListOptions(line) && !line.isSet("ndjson")));
}

/// The operands, if the words begin with the noun and the verb of `form`.
std::optional<QStringList> operandsFor(const Form& form, const QStringList& words)
{
    const QString noun = wordsOf(form.noun).value(1);
    const qsizetype at = noun.isEmpty() ? 0 : 1;
    const bool named = (at == 0 || isNumberOf(words.value(0), noun)) &&
                       sameVerbs(words.value(at)).contains(QLatin1String(form.verb));
    return named ? std::optional(words.mid(at + 1)) : std::nullopt;
}

/// Why the command line is not of this form; empty: it is.
QString misfit(const Form& form, const CommandLine& line, const QStringList& operands)
{
    QStringList taken = wordsOf(form.takes);
    qsizetype least = 0;
    qsizetype most = 0;
    bool isSelected = true;
    for (const QString& word : wordsOf(form.operands)) {
        if (word.startsWith(u'-')) {
            taken.append(word.mid(2));
            isSelected = line.isSet(qPrintable(taken.last()));
        } else {
            least += word.startsWith(u'[') ? 0 : 1;
            most += word.contains("..."_L1) ? operands.size() : 1;
        }
    }
    // An unset variable of a script must not turn one rule into the rule of all messages.
    const bool isEmpty = QLatin1String(form.means).endsWith(u'=') ? operands.contains(QString())
                                                                  : operands.indexOf(QString()) == 0;
    if (!isSelected || isEmpty || operands.size() < least || operands.size() > most)
        return filled("the form is: dsmsg %1 %2", line.page().name, form.usage());
    for (const CommandLine::Described& option : line.options()) {
        const bool fits = option.isShared || taken.contains(u"*") || taken.contains(option.name);
        const bool isOperand =
            !operands.isEmpty() && wordsOf(form.means).contains(filled("--%1=", option.name));
        if (line.isSet(qPrintable(option.name)) && (!fits || isOperand))
            return filled("%1 cannot be used with %2", CommandLine::dashed(option.name), form.usage());
    }
    return {};
}

void apply(const Form& form, CommandLine& line, QStringList operands)
{
    for (const QString& word : wordsOf(form.operands).filter(u"--"_s))
        line.unset(word.mid(2));
    for (const QString& word : wordsOf(form.means)) {
        const QString option = word.mid(2).section(u'=', 0, 0);
        if (!word.startsWith(u'-'))
            operands.prepend(word);
        else if (!word.endsWith(u'='))
            line.set(option, word.section(u'=', 1));
        else if (!operands.isEmpty())
            line.set(option, operands.takeFirst());
    }
    line.setWords(QLatin1String(form.verb), operands);
}

/// Whether a queue or inbox is named like the first word, such as `list`. True if no node answers.
bool isTaken(const CommandLine& line, const Noun& noun)
{
    const QString name = line.positional().constFirst();
    const Result<bool> known = exists(line, noun, name);
    if (known && *known && isTerminal(STDERR_FILENO))
        complain(
            filled("'%1' is the name of an existing %2, so it is not read as an action. See: dsmsg %3 --help",
                   name, noun.name, line.page().name));
    // A token that may not ask for the name cannot have meant it.
    return known ? *known : known.error().kind != Error::Kind::Invalid;
}

/// Checks the action of a command line that matches no Form.
std::optional<int> checkAction(CommandLine& line)
{
    QStringList words = line.positional();
    const QStringList verbs = line.verbs();
    const auto isVerb = [&verbs](const QString& word) {
        return std::ranges::any_of(sameVerbs(word),
                                   [&](const QString& same) { return verbs.contains(same); });
    };
    for (const QString& action : line.actions()) {
        if (sameVerbs(words.first()).contains(action)) {
            words.first() = action;
            line.setWords({}, words);
            return std::nullopt;
        }
    }
    if (words.size() > 1 && !isVerb(words.at(0)) && isVerb(words.at(1))) {
        words.swapItemsAt(0, 1);
        return line.wrongUsage(
            filled("did you mean 'dsmsg %1 %2'?", line.page().name, printable(words.join(u' '))));
    }
    // The command itself says better what is wrong with its names and options.
    const QLatin1String command(line.page().name);
    const bool isJobId = command == "job"_L1 && words.size() == 2 && nearest(words.first(), verbs).isEmpty();
    const bool mayBeName = firstName(command) != nullptr && (words.size() == 1 || isJobId);
    return mayBeName ? std::nullopt : std::optional(line.wrongAction());
}

/// `dsmsg pub NAME` is `dsmsg send --to NAME`.
std::optional<int> rephrasePub(CommandLine& line)
{
    const QStringList words = line.positional();
    if (words.value(0).isEmpty() || words.size() > 2)
        return line.wrongUsage(u"takes a NAME and one TEXT; put several words in quotes"_s);
    line.set(u"to"_s, words.first());
    line.setWords({}, words.mid(1));
    return std::nullopt;
}

} // namespace rephraseParts

std::optional<int> rephrase(CommandLine& line, const QString& noun)
{
    using namespace rephraseParts;
    const QString command = QLatin1String(line.page().name);
    if (command == "pub"_L1)
        return rephrasePub(line);
    const bool listsPlural = line.positional().isEmpty() && noun != command && noun.endsWith(u's');
    if (listsPlural && line.verbs().contains(u"list"))
        line.setWords({}, {u"list"_s});
    if (line.verbs().isEmpty())
        return std::nullopt;
    if (line.isSet("ndjson")) // it differs from --json only in printList()
        line.set(u"json"_s, {});
    if (line.positional().isEmpty())
        return std::nullopt;
    const bool isComplete = !listsPlural && isCompleteWithoutVerb(line);
    QString wrong;
    for (const Form* form : formsOf(command)) {
        const auto operands = operandsFor(*form, line.positional());
        if (!operands)
            continue;
        if (const QString why = misfit(*form, line, *operands); !why.isEmpty()) {
            // An option that a matching form refuses is the cause, whatever the later forms say.
            wrong = wrong.startsWith(u'-') ? wrong : why;
            continue;
        }
        if (isComplete) {
            const Noun* named = firstName(command);
            if (named == nullptr || qstrcmp(form->verb, "list") != 0)
                break;
            if (!line.clientOptions())
                return ExitCode::Usage;
            if (isTaken(line, *named))
                break;
        }
        apply(*form, line, *operands);
        return std::nullopt;
    }
    if (isComplete)
        return std::nullopt;
    return wrong.isEmpty() ? checkAction(line) : line.wrongUsage(wrong);
}

} // namespace dsmsg::cli
