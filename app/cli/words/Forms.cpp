// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/words/Forms.h"

#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

namespace {

/// The forms of all commands; the first that fits is taken. A command's own actions need no row here to get
/// their synonyms.
constexpr Form formRows[] = {
    {"messages", "list", "", "", "*", "print messages"},
    {"messages", "show", "SEQ", "", "", "print one message"},
    {"messages", "remove", "SEQ", "--remove=", "yes", "remove one message"},

    {"inbox", "list", "", "--list", "search sort offset limit", "list the inboxes that have a cursor"},
    {"inbox", "show", "RECIPIENT", "", "limit", "print the waiting messages, and acknowledge nothing"},
    {"inbox", "set", "RECIPIENT", "", "rewind filter yes", "create or move its cursor with --rewind"},
    {"inbox", "purge", "RECIPIENT", "--rewind=now", "yes", "acknowledge all waiting messages"},
    {"inbox", "remove", "RECIPIENT", "--delete", "yes", "delete its cursor; the messages stay"},

    {"queue", "list", "", "", "search sort offset limit workers", "list the queues"},
    {"queue", "show", "QUEUE", "", "dead names workers group groups limit after reason name ref",
     "show its counts, workers and settings"},
    {"queue", "create", "QUEUE", "", "*", "create it before its first worker, with any settings"},
    {"queue", "set", "QUEUE", "", "*", "change the given settings"},
    {"queue", "pause", "QUEUE", "--pause", "group", "hand out no jobs, or no jobs of --group"},
    {"queue", "resume", "QUEUE", "--resume", "group", "end the pause"},
    {"queue", "revive", "QUEUE [SEQ...]", "--revive", "reason name ref",
     "retry the dead jobs, or only those with these seqs"},
    {"queue", "purge", "QUEUE --dead", "--purge-dead", "reason yes", "discard the dead jobs"},
    {"queue", "purge", "QUEUE", "--purge", "yes",
     "discard every job, including delayed, leased and dead jobs"},
    {"queue", "remove", "QUEUE", "--forget", "yes",
     "purge it, and remove it with its settings and schedules"},

    {"job", "list", "QUEUE", "", "state name ref reason limit after",
     "list the jobs of every state, or of --state"},
    {"job", "show", "QUEUE [ID]", "", "seq id-space wait predecessors successors",
     "show a job's state, attempts and result"},
    {"job", "set", "QUEUE [ID]", "", "seq id-space delay at", "reschedule it with --delay or --at"},
    {"job", "run", "QUEUE [ID]", "--run", "seq id-space all name ref reason",
     "make it due now; --all: every job that awaits a retry"},
    {"job", "rerun", "QUEUE [ID]", "--rerun", "seq id-space all name ref state reason yes",
     "run an ended job again; --all: every selected job"},
    {"job", "cancel", "QUEUE [ID]", "--cancel", "seq id-space running all name ref state reason yes",
     "cancel it; --all: every selected job"},
    {"job", "remove", "QUEUE [ID]", "--cancel", "seq id-space running all name ref state reason yes",
     "the same as cancel"},

    {"schedule", "create", "QUEUE NAME [TEXT]", "set", "*", "the same as set"},
    {"token", "remove", "NAME", "revoke", "*", "the same as revoke"},
    {"cluster", "list", "", "members", "", "the same as members"},
    {"cluster", "show", "", "members", "", "the same as members"},

    {"bridges", "list", "", "", "", "list the bridges"},
    {"bridges", "show", "NAME", "", "", "show one bridge"},
    {"bridges", "accept-loss", "NAME", "--accept-loss=", "",
     "clear the warning about messages that it has missed"},
    {"bridges", "remove", "NAME", "--forget=", "", "forget a bridge that no longer exists"},

    {"room", "show", "", "", "", "show what uses the room"},
    {"room", "set", "SIZE", "", "*", "set its size, or none"},

    {"retention", "list", "", "", "", "list the rules"},
    {"retention", "show", "[RECIPIENT]", "--recipient=", "recipient filter", "show one rule"},
    {"retention", "create", "[RECIPIENT]", "--recipient=", "*", "the same as set"},
    {"retention", "set", "[RECIPIENT]", "--recipient=", "*", "set the rule that the options describe"},
    {"retention", "remove", "[RECIPIENT]", "--clear --recipient=", "recipient filter yes", "remove a rule"},

    {"mqtt user", "list", "", "users", "", "the same as users"},
    {"mqtt user", "show", "NAME", "users", "", "show one user"},
    {"mqtt user", "create", "NAME", "user", "*", "the same as user"},
    {"mqtt user", "set", "NAME", "user", "*", "the same as user"},
    {"mqtt user", "remove", "NAME...", "delete-user", "yes", "the same as delete-user"},
    {"mqtt client", "list", "[TEXT]", "clients", "", "the same as clients"},
    {"mqtt client", "show", "ID", "clients", "", "the same as clients"},
    {"mqtt client", "remove", "ID", "close", "", "the same as close"},
    {"mqtt session", "list", "", "sessions", "", "the same as sessions"},
    {"mqtt session", "show", "ID", "sessions", "", "the same as sessions"},
    {"mqtt session", "remove", "ID", "delete-session", "yes", "the same as delete-session"},
    {"mqtt retained", "list", "[FILTER]", "retained", "", "the same as retained"},
    {"mqtt retained", "show", "TOPIC", "retained", "", "show it with its whole payload"},
    {"mqtt retained", "remove", "TOPIC", "clear", "all", "the same as clear"},
};

constexpr const char* verbRows[] = {"list ls",
                                    "show info get status stats",
                                    "create add new",
                                    "set change edit update",
                                    "remove rm delete del",
                                    "resume unpause",
                                    "rerun retry"};

struct OptionRow
{
    const char* value; ///< tells --from NAME from the --from KIND of a hook
    const char* names;
};
constexpr OptionRow optionNameRows[] = {
    {"NAME", "to recipient"}, {"NAME", "from sender"},
    {"N", "limit n count"},   {"DURATION", "duration seconds"},
    {"FILE", "out output o"}, {"URL[,URL...]", "node nodes"},
    {"", "f follow"},         {"", "yes y"},
    {"", "quiet q"},
};

} // namespace

QString Form::usage() const
{
    return (wordsOf(noun).mid(1) + wordsOf(verb) + wordsOf(operands)).join(u' ');
}

std::vector<const Form*> formsOf(const QString& command)
{
    std::vector<const Form*> forms;
    for (const Form& form : formRows) {
        if (wordsOf(form.noun).constFirst() == command)
            forms.push_back(&form);
    }
    return forms;
}

QStringList sameVerbs(const QString& word)
{
    for (const char* row : verbRows) {
        if (QStringList verbs = wordsOf(row); verbs.contains(word))
            return verbs;
    }
    return {word};
}

QStringList otherNames(const QString& option, const QString& value)
{
    for (const OptionRow& row : optionNameRows) {
        if (QStringList names = wordsOf(row.names);
            value == QLatin1String(row.value) && names.removeOne(option))
            return names;
    }
    return {};
}

bool isNumberOf(const QString& word, const QString& noun)
{
    const auto plural = [](const QString& one) -> QString {
        return one.endsWith(u's') ? one : one + (one.endsWith(u'x') ? "es"_L1 : "s"_L1);
    };
    return word == noun || word == plural(noun) || plural(word) == noun;
}

QStringList wordsOf(const char* list)
{
    return QString::fromUtf8(list).split(u' ', Qt::SkipEmptyParts);
}

} // namespace dsmsg::cli
