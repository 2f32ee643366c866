// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg retention`: shows, sets or clears the rules of retention. Before it sets a rule, it shows a person
// what the rule would remove, and asks for confirmation.
#include <optional>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/Commands.h"
#include "app/cli/arguments/CommandLine.h"
#include "app/cli/arguments/ListOptions.h"
#include "app/cli/arguments/When.h"
#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/retention/RetentionPreview.h"
#include "app/cli/words/Names.h"
#include "app/program/Sizes.h"

namespace dsmsg::cli {

namespace retentionParts {

using Method = client::HttpRequest::Method;
using Request = client::Call::Request;

QString path()
{
    return u"/cluster/retention"_s;
}

constexpr QLatin1String forgetName("forget_ids_after");
/// Stands for "never": the longest duration that a node accepts. Without a duration, a recipient would
/// inherit that of the cluster.
constexpr double neverSeconds = 5e11;

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "retention", "[ACTION] [OPTIONS]",
        "Shows or changes the retention rules. A rule is for all messages, or for those to one RECIPIENT. Messages that a\n"
        "rule no longer keeps are removed from all nodes, the oldest first, even if they are unread. Open jobs stay if\n"
        "their queue has had a worker or settings. The ids of removed messages still deduplicate retries until\n"
        "--forget-ids-after has passed. By default that is a day with a room (dsmsg room), and forever without one.\n\n"
        "set replaces all limits of the rule, but keeps its --forget-ids-after. That option alone leaves the limits\n"
        "unchanged. On a terminal, dsmsg shows what the new rule would remove and asks you to confirm. A script needs\n"
        "--yes if the rule would remove messages now.\n\n"
        "Exit codes: 0 done; 1 refused, or not confirmed; 2 wrong usage, or --yes is missing; 3 no answer in time.",
        "  dsmsg retention list\n"
        "  dsmsg retention set --max-age 7d --max-bytes 10G\n"
        "  dsmsg retention set --max-age 7d --dry-run\n"
        "  dsmsg retention set bob --max-messages 1000 --yes\n"
        "  dsmsg retention set 'bank.*' --max-bytes 1G --max-age 7d --quota\n"
        "  dsmsg retention set --forget-ids-after 1d\n"
        "  dsmsg retention remove bob"};
    static constexpr CommandLine::Option options[] = {
        {"recipient", "NAME", "the rule for this recipient; bank.* means all names that begin with bank."},
        {"filter", "FILTER", "one rule for all recipients that match, counted together"},
        {"max-age", "DURATION", "keep messages for this long, such as 90, 12h or 7d"},
        {"max-messages", "N", "keep at most this many messages"},
        {"max-bytes", "BYTES",
         "keep at most this many bytes of ids, names and payloads, such as 500M or 10G"},
        {"forget-ids-after", "DURATION",
         "forget the id of a message this long after its removal, or never; a later retry is stored again"},
        {"last-value", "", "with --filter: keep only the newest message of each topic"},
        {"unstored", "",
         "with --filter: forward MQTT messages with QoS 0 and no retain flag, without storing them"},
        {"quota", "", "at --max-messages or --max-bytes, refuse new messages instead of removing old ones"},
        {"clear", "", "same as the action remove"},
        {"dry-run", "", "only show what the rule would remove now; with --json for scripts"},
        {"yes", "", "set the rule without asking"},
        CommandLine::localOption,
    };
    return CommandLine(page, {options});
}

/// Fills the body of a rule; what is wrong with it, or nothing.
QString readLimits(const CommandLine& line, QJsonObject& body)
{
    if (line.isSet("max-age")) {
        const auto age = readDuration(line.text("max-age"));
        if (!age || *age == 0)
            return u"--max-age must be a duration, such as 90, 30m or 7d"_s;
        put(body, "max_age", *age);
    }
    if (line.isSet("max-messages")) {
        bool number = false;
        const qint64 count = line.text("max-messages").toLongLong(&number);
        if (!number || count < 1)
            return u"--max-messages must be a positive whole number"_s;
        put(body, "max_messages", count);
    }
    if (line.isSet("max-bytes")) {
        const auto bytes = app::bytesIn(line.text("max-bytes"));
        if (!bytes || *bytes < 1 || *bytes >= 0x1p62)
            return u"--max-bytes must be a size, such as 500M or 10G"_s;
        put(body, "max_bytes", static_cast<qint64>(*bytes));
    }
    if (line.isSet("forget-ids-after")) {
        const QString text = line.text("forget-ids-after");
        const auto after = readDuration(text);
        if (!after && !meansNoEnd(text))
            return u"--forget-ids-after must be a duration, such as 90, 30m or 7d, or never"_s;
        const QJsonValue never = line.isSet("recipient") ? QJsonValue(neverSeconds) : QJsonValue();
        body.insert(forgetName, after ? QJsonValue(*after) : never);
    }
    for (const char* flag : {"last-value", "unstored", "quota"}) {
        if (line.isSet(flag))
            body.insert(QString::fromLatin1(flag).replace(u'-', u'_'), true);
    }
    if (line.isSet("clear") && !body.isEmpty())
        return u"--clear removes the rule: leave the limits out"_s;
    if (line.isSet("dry-run") && body.isEmpty())
        return u"--dry-run shows what a rule would remove: give the limits of the rule, such as --max-age 7d"_s;
    return {};
}

QJsonArray allRules(const QJsonObject& status)
{
    QJsonArray rules;
    for (const char* list : {"rules", "filter_rules", "quotas"}) {
        for (const auto& rule : arrayAt(status, list))
            rules.append(rule);
    }
    return rules;
}

/// Copies into `body` the parts of the present rule that it does not set: the limits if `body` has none, and
/// else the time after which ids are forgotten.
int keepTheRest(client::Client& client, const CommandLine& line, QJsonObject& body)
{
    const QJsonValue recipient = line.isSet("recipient") ? QJsonValue(line.text("recipient")) : QJsonValue();
    const bool keepsLimits = body.size() == 1 && body.contains(forgetName);
    if (!keepsLimits && recipient.toString().endsWith(u'*')) // a prefix forgets no ids
        return ExitCode::Ok;
    const auto keep = [&](const QByteArray& answer) {
        for (const auto& listed : allRules(QJsonDocument::fromJson(answer).object())) {
            const QJsonObject rule = listed.toObject();
            if (rule.value("recipient"_L1) != recipient || rule.contains("filter"_L1))
                continue;
            for (auto member = rule.begin(); member != rule.end(); ++member) {
                if ((member.value().isDouble() || member.value().toBool()) && !body.contains(member.key()) &&
                    (keepsLimits || member.key() == forgetName))
                    body.insert(member.key(), member.value());
            }
        }
    };
    const int asked = runOneRequest(client, {Method::Get, path(), QString(), QByteArray()},
                                    client::Client::To::Leader, keep);
    if (body.value(forgetName).isNull())
        body.remove(forgetName);
    return asked;
}

Request requestFor(const CommandLine& line, QJsonObject body)
{
    QStringList query;
    const bool clears = line.isSet("clear") || (line.isSet("forget-ids-after") && body.isEmpty());
    if (body.isEmpty() && !clears)
        return {Method::Get, path(), QString(), QByteArray()};
    for (const char* scope : {"recipient", "filter"}) {
        if (!line.isSet(scope))
            continue;
        query.append(QLatin1String(scope) + u'=' + encoded(line.text(scope)));
        put(body, scope, line.text(scope));
    }
    if (clears)
        return {Method::Delete, path(), query.join(u'&'), QByteArray()};
    return {Method::Post, path(), QString(), compact(body)};
}

QString numberOrDash(const QJsonValue& value)
{
    return value.isDouble() ? grouped(static_cast<quint64>(value.toDouble())) : u"-"_s;
}

QString ageOrDash(const QJsonValue& value)
{
    if (!value.isDouble())
        return u"-"_s;
    const double seconds = value.toDouble();
    if (seconds >= neverSeconds)
        return u"for ever"_s;
    const QString rounded = durationInShort(seconds);
    return seconds >= 120 && readDuration(rounded) == seconds ? rounded
                                                              : QString::number(seconds, 'g', 12) + u" s"_s;
}

QString rulesTable(const QJsonArray& rules)
{
    Table table({{"recipient"}, {"age", true}, {"messages", true}, {"bytes", true}, {"ids", true}});
    QStringList warnings;
    for (const auto& value : rules) {
        const QJsonObject rule = value.toObject();
        QString scope = rule.value(u"recipient").toString(u"(all messages)"_s);
        if (rule.value(u"filter").isString())
            scope = textAt(rule, "filter") + " (filter"_L1 +
                    QLatin1String(flagAt(rule, "last_value") ? ", last value" : "") +
                    QLatin1String(flagAt(rule, "unstored") ? ", unstored)" : ")");
        if (flagAt(rule, "quota"))
            scope += " (quota)"_L1;
        warnings += warningsAbout(rule);
        table.addRow({{printable(scope)},
                      {ageOrDash(rule.value("max_age"_L1))},
                      {numberOrDash(rule.value("max_messages"_L1))},
                      {numberOrDash(rule.value("max_bytes"_L1))},
                      {ageOrDash(rule.value(forgetName))}});
    }
    return (table.lines() + warnings).join(u'\n');
}

/// The table of all rules. It warns if an age exceeds that of the general rule, because it has no effect.
QString rulesInWords(const QJsonObject& status)
{
    const QJsonArray rules = allRules(status);
    if (rules.isEmpty())
        return u"no rules: everything is kept, except expired messages, old MQTT messages, and what a full room removes"_s;
    double general = neverSeconds, longest = 0;
    for (const auto& listed : rules) {
        const QJsonObject rule = listed.toObject();
        const double age = numberAt(rule, "max_age");
        longest = std::max(longest, age);
        if (age > 0 && !rule[u"recipient"].isString() && !rule[u"filter"].isString())
            general = age;
    }
    const QString table = rulesTable(rules);
    return longest > general
               ? filled("%1\nall rules apply together, so an age above the %2 for all messages has no effect",
                        table, ageOrDash(general))
               : table;
}

void showRules(const QJsonObject& status)
{
    print(rulesInWords(status));
    const QJsonObject kept = objectAt(status, "kept");
    print(filled("kept: %1 messages, %2 bytes, from seq %3 on", numberOrDash(kept.value("messages"_L1)),
                 numberOrDash(kept.value("bytes"_L1)), numberOrDash(status.value("first_seq"_L1))));
    if (const QJsonObject ids = objectAt(status, "ids");
        numberAt(ids, "of_removed") + numberAt(ids, "forgotten") > 0)
        print(filled("ids of removed messages: %1 known, %2 forgotten",
                     numberOrDash(ids.value("of_removed"_L1)), numberOrDash(ids.value("forgotten"_L1))));
    if (const QString waits = textAt(status, "waits"); !waits.isEmpty())
        print(printable(waits));
}

int run(const CommandLine& line)
{
    QJsonObject body;
    if (const QString wrong = readLimits(line, body); !wrong.isEmpty())
        return line.wrongUsage(wrong);
    const bool shows = body.isEmpty() && !line.isSet("clear");
    if ((line.verb() == "set"_L1 || line.verb() == "create"_L1) && body.isEmpty())
        return line.wrongUsage(u"give the limits of the rule, such as --max-age 7d"_s);
    for (const char* scope : {"recipient", "filter"}) {
        if (shows && line.isSet(scope) && line.verb().isEmpty())
            return line.wrongUsage(
                filled("--%1 needs a limit for its rule, such as --max-age 7d, or --clear", scope));
    }
    const auto options = line.clientOptions();
    if (!options)
        return ExitCode::Usage;
    client::Client client(*options);
    const Noun& noun = line.isSet("filter") ? nouns::filterRule : nouns::rule;
    const QString name = line.text(line.isSet("filter") ? "filter" : "recipient");
    if (shows && !name.isEmpty())
        return showNamed(line, client, noun, name,
                         [](const QJsonObject& rule) { return rulesTable(QJsonArray() << rule); });
    const bool isMissing = line.isSet("clear") && tellIfMissing(line, noun, name);
    if (isMissing && !line.verb().isEmpty())
        return ExitCode::Refused;
    if (const int asked =
            body.isEmpty() || line.isSet("filter") ? ExitCode::Ok : keepTheRest(client, line, body);
        asked != ExitCode::Ok)
        return asked;
    if (line.isSet("dry-run") && body.isEmpty())
        return line.wrongUsage(u"this would clear the rule, which removes nothing: leave --dry-run out"_s);
    const Request request = requestFor(line, body);
    if (line.isSet("dry-run"))
        return showEffect(client, request, line.isSet("json"));
    const auto foresee = [&] { return impactOfRule(line, request); };
    if (const auto ended = request.method == Method::Post ? withoutConsent(line, foresee) : std::nullopt)
        return *ended;
    const int ended = runOneRequest(
        client, request, shows ? client::Client::To::AnyNode : client::Client::To::Leader,
        [&](const QByteArray& answer) {
            if (line.isSet("json"))
                printList(line, answer, shows ? "rules filter_rules quotas" : "");
            else if (shows)
                showRules(QJsonDocument::fromJson(answer).object());
            else if (!isMissing)
                print(request.method == Method::Delete ? u"the rule is cleared"_s : u"the rule is set"_s);
        });
    // The limits that the rule has replaced are gone, and another rule may be stricter.
    if (ended == ExitCode::Ok && request.method == Method::Post && !line.isSet("json"))
        runOneRequest(
            client, {Method::Get, path(), QString(), QByteArray()}, client::Client::To::Leader,
            [](const QByteArray& answer) { print(rulesInWords(QJsonDocument::fromJson(answer).object())); });
    return ended;
}

} // namespace retentionParts

const Command retentionCommand{"retention", "show or change the retention rules", retentionParts::commandLine,
                               retentionParts::run};

} // namespace dsmsg::cli
