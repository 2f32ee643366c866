// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/arguments/CommandLine.h"

#include <algorithm>

#include "app/cli/arguments/Destination.h"
#include "app/cli/arguments/When.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/ExitCode.h"
#include "app/cli/words/Forms.h"
#include "app/cli/words/Suggest.h"

namespace dsmsg::cli {

namespace {

/// The option as it is typed.
QString typed(const CommandLine::Described& option)
{
    return CommandLine::dashed(option.name) +
           (option.value.isEmpty() ? QString() : QLatin1Char(' ') + option.value);
}

} // namespace

CommandLine::CommandLine(const Page& page, std::initializer_list<std::span<const Option>> own,
                         Subject subject)
    : page_(page)
{
    static const QByteArray nodes =
        QByteArray("nodes to ask; URL, host:port or port. Default: $DSMSG_NODES, else ") + defaultNodes;
    static const Option ofCluster[] = {
        {"node", "URL[,URL...]", nodes.constData()},
        {"timeout", "DURATION", "give up after this long (20)"},
        {"ca", "FILE", "CA certificate of https nodes, in PEM. Default: $DSMSG_CA, else the system's CAs"},
        {"token-file", "FILE", "file with the token to use. Default: the token in $DSMSG_TOKEN"},
        {"profile", "NAME", "a cluster in profiles.toml. Default: $DSMSG_PROFILE, else the file's default"},
    };
    static constexpr Option json[] = {{"json", "", "JSON on stdout, one object per line"}};
    static constexpr Option ndjson[] = {{"ndjson", "", "like --json, but a list has one line per entry"}};
    static constexpr Option help[] = {{"help", "", "show this help"}};
    for (const auto options : own)
        add(options);
    const std::size_t ownCount = options_.size();
    if (subject == Subject::Cluster)
        add(ofCluster);
    if (subject != Subject::Nothing)
        add(json);
    if (verbs().contains(u"list") || !verbs(u"user"_s).isEmpty())
        add(ndjson);
    add(help);
    for (std::size_t at = 0; at < options_.size(); ++at) {
        Described& option = options_[at];
        option.isShared = at >= ownCount || option.name == QLatin1String(localOption.name);
        for (const QString& other : otherNames(option.name, option.value)) {
            if (!optionNames().contains(other))
                option.otherNames.append(other);
        }
        parser_.addOption(
            QCommandLineOption(QStringList{option.name} + option.otherNames, option.text, option.value));
    }
}

void CommandLine::add(std::span<const Option> options)
{
    for (const Option& option : options) {
        options_.push_back({QString::fromUtf8(option.name), QString::fromUtf8(option.value),
                            QString::fromUtf8(option.text), wordsOf(option.choices), option.repeats,
                            wordsOf(option.letter)});
    }
}

QStringList CommandLine::actions() const
{
    return wordsOf(page_.actions);
}

QStringList CommandLine::verbs(const QString& noun) const
{
    QStringList words = noun.isEmpty() ? actions() : QStringList();
    for (const Form* form : formsOf(QLatin1String(page_.name))) {
        const QString own = wordsOf(form->noun).value(1);
        if (noun.isEmpty() || isNumberOf(noun, own))
            words.append(noun.isEmpty() && !own.isEmpty() ? own : QLatin1String(form->verb));
    }
    words.removeDuplicates();
    return words;
}

QString CommandLine::text(const char* option) const
{
    const QStringList values = texts(option);
    return values.value(values.size() - 1);
}

void CommandLine::setWords(const QString& verb, const QStringList& positional)
{
    verb_ = verb;
    positional_ = positional;
}

bool CommandLine::fitsAction(std::span<const Option> options) const
{
    const QString action = positional().value(0);
    return std::ranges::all_of(options, [&](const Option& option) {
        const QString takers = QString::fromUtf8(option.text).section(u':', 0, 0);
        if (!isSet(option.name) || takers.split(", "_L1).contains(action))
            return true;
        wrongUsage(filled("--%1 is for %2, not for %3", option.name, takers, action));
        return false;
    });
}

std::optional<int> CommandLine::parse(const QStringList& arguments)
{
    // QCommandLineParser knows no short help unless it may write the page itself.
    if (arguments.contains("-h"_L1) || arguments.contains("--help"_L1)) {
        print(help());
        return ExitCode::Ok;
    }
    if (!parser_.parse(QStringList{u"dsmsg"_s} + arguments)) {
        if (!parser_.unknownOptionNames().isEmpty())
            return unknownOption(parser_.unknownOptionNames().constFirst());
        const QString what = parser_.errorText();
        return wrongUsage(what.endsWith(u'.') ? what.chopped(1) : what);
    }
    positional_ = parser_.positionalArguments();
    if (!positional_.isEmpty() && qstrcmp(page_.synopsis, "[OPTIONS]") == 0)
        return wrongUsage(filled("takes no argument '%1'", printable(positional_.first())));
    for (const Described& option : options_) {
        if (!parser_.isSet(option.name))
            continue;
        // Qt 6.8 complains when one without a value is asked for it.
        given_.insert(option.name, option.value.isEmpty() ? QStringList() : parser_.values(option.name));
        if (option.choices.isEmpty())
            continue;
        const QString given = parser_.value(option.name);
        if (option.choices.contains(given, Qt::CaseInsensitive))
            continue;
        return wrongUsage(filled("--%1 is %2, not '%3'%4", option.name, option.choices.join(" or "_L1),
                                 printable(given), didYouMean(given, option.choices)));
    }
    return std::nullopt;
}

int CommandLine::unknownOption(const QString& name) const
{
    if (name == "token"_L1)
        return wrongUsage(
            u"a token on the command line is visible to anyone who runs ps. Put it in a file for "
            "--token-file, or in $DSMSG_TOKEN"_s);
    QStringList words = optionNames();
    words.removeIf([](const QString& word) { return word.size() == 1; });
    QString hint = name.size() > 1 ? didYouMean(name, words, u"--"_s) : QString();
    for (const QString& verb : verbs()) {
        if (sameVerbs(name).contains(verb))
            hint = filled("; did you mean 'dsmsg %1 %2'?", page_.name, verb);
    }
    return wrongUsage(filled("unknown option '%1'%2", printable(dashed(name)), hint));
}

bool CommandLine::areOptions(const QStringList& arguments)
{
    return parser_.parse(QStringList{u"dsmsg"_s} + arguments) && parser_.positionalArguments().isEmpty();
}

QString CommandLine::dashed(const QString& option)
{
    return (option.size() == 1 ? "-"_L1 : "--"_L1) + option;
}

QStringList CommandLine::optionNames() const
{
    QStringList names;
    for (const Described& option : options_)
        names << option.name << option.otherNames;
    return names;
}

QString CommandLine::choice(const char* option, const char* otherwise) const
{
    return isSet(option) ? text(option).toLower() : QString::fromLatin1(otherwise);
}

QString CommandLine::formsHelp() const
{
    QString page;
    for (const Form* form : formsOf(QLatin1String(page_.name)))
        page += filled("  %1  %2\n", form->usage().leftJustified(24), form->text);
    if (!page.isEmpty())
        page = (actions().isEmpty() ? "Actions:\n"_L1 : "More actions:\n"_L1) + page + u'\n';
    QStringList others;
    for (const QString& verb : verbs() + verbs(u"user"_s)) {
        if (QStringList same = sameVerbs(verb); same.size() > 1 && same.removeOne(verb))
            others.append(filled("%1 (%2)", verb, same.join(", "_L1)));
    }
    return others.isEmpty() ? page : filled("%1Synonyms: %2.\n\n", page, others.join(", "_L1));
}

QString CommandLine::help() const
{
    QString page =
        filled("usage: dsmsg %1 %2\n\n%3\n\n%4", page_.name, page_.synopsis, page_.text, formsHelp());
    for (const Described& option : options_) {
        page += filled("  %1  %2", typed(option).leftJustified(22), option.text);
        for (const QString& other : option.otherNames)
            page += (other == option.otherNames.first() ? "; also "_L1 : ", "_L1) + dashed(other);
        page += u'\n';
    }
    return page + u"\nExamples:\n"_s + QString::fromUtf8(page_.examples);
}

int CommandLine::wrongUsage(const QString& what) const
{
    const QString end = what.endsWith(QLatin1Char('?')) ? QString() : u"."_s;
    complain(filled("%1: %2%3 See: dsmsg %1 --help", page_.name, what, end));
    return ExitCode::Usage;
}

int CommandLine::wrongAction() const
{
    const QStringList words = positional();
    const bool hasNoun = words.size() > 1 && !verbs(words.first()).isEmpty();
    const QStringList known = verbs(hasNoun ? words.first() : QString());
    const QString typed = words.value(hasNoun ? 1 : 0);
    const QString what = words.isEmpty()
                             ? u"say what to do"_s
                             : filled("unknown or incomplete action '%1'", printable(words.join(u' ')));
    if (known.contains(typed))
        return wrongUsage(what);
    const QString hint = didYouMean(typed, known);
    return wrongUsage(what + (hint.isEmpty() ? filled(". The actions are %1", known.join(", "_L1)) : hint));
}

std::optional<quint64> CommandLine::number(const char* option, quint64 otherwise, quint64 least,
                                           quint64 greatest) const
{
    if (!isSet(option))
        return otherwise;
    bool isNumber = false;
    const quint64 value = text(option).toULongLong(&isNumber);
    if (isNumber && value >= least && value <= greatest)
        return value;
    wrongUsage(filled("%1 takes a whole number from %2 to %3, not '%4'", dashed(QLatin1String(option)), least,
                      greatest, text(option)));
    return std::nullopt;
}

std::optional<Milliseconds> CommandLine::seconds(const char* option, Milliseconds otherwise,
                                                 Milliseconds greatest) const
{
    if (!isSet(option))
        return otherwise;
    const auto value = readDuration(text(option));
    if (value && *value * 1000 <= double(greatest.count()))
        return Milliseconds(qint64(*value * 1000));
    wrongUsage(filled("--%1 takes a duration up to %2 s, such as 90, 1.5, 10m or 1h, not '%3'", option,
                      greatest.count() / 1000, printable(text(option))));
    return std::nullopt;
}

bool CommandLine::duration(const char* option, std::optional<double>& length) const
{
    const auto read = seconds(option, Milliseconds(0), std::chrono::hours(24 * 36500));
    if (read && isSet(option))
        length = readDuration(text(option));
    return read.has_value();
}

bool CommandLine::moment(const char* option, std::optional<double>& time) const
{
    if (!isSet(option))
        return true;
    const auto read = readMoment(text(option), QDateTime::currentDateTime());
    if (read)
        time = *read;
    else
        wrongUsage(filled("--%1 %2", option, read.error().text));
    return read.ok();
}

std::optional<client::Client::Options> CommandLine::clientOptions() const
{
    if (clientOptions_)
        return clientOptions_;
    const auto typed = [this](const char* option) {
        return isSet(option) ? std::optional(text(option)) : std::nullopt;
    };
    auto destination = findDestination({.nodes = typed("node"),
                                        .ca = typed("ca"),
                                        .tokenFile = typed("token-file"),
                                        .profile = typed("profile")});
    if (!destination) {
        wrongUsage(QString::fromStdString(destination.error().text));
        return std::nullopt;
    }
    client::Client::Options options;
    options.fromJob = qgetenv("DSMSG_FROM_JOB") == "1";
    const auto total = seconds("timeout", options.limits.total);
    if (!total)
        return std::nullopt;
    options.endpoints = std::move(destination->nodes);
    options.access = std::move(destination->access);
    options.access.clusterId = std::make_shared<QByteArray>(); // all clients of a command use one cluster
    options.limits.total = *total;
    options.limits.attempt = std::min(options.limits.attempt, std::max(*total, Milliseconds(1)));
    options.localReads = optionNames().contains(u"local") && isSet("local");
    options.seed = systemSeed();
    options.clock.enabled = false; // what sends messages of its own measures when it starts
    return clientOptions_ = options;
}

} // namespace dsmsg::cli
