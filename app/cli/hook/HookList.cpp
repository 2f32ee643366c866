// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/hook/HookList.h"

#include <QJsonArray>
#include <QJsonDocument>

#include "app/cli/arguments/ListOptions.h"
#include "app/cli/arguments/When.h"
#include "app/cli/calls/EachNode.h"
#include "app/cli/output/JsonTable.h"
#include "app/cli/words/Names.h"

namespace dsmsg::cli {

namespace {

void addHookCounts(QJsonObject& sum, const QJsonObject& hook)
{
    for (const char16_t* count : {u"stored", u"repeated", u"refused", u"without_id", u"without_key"})
        sum[QStringView(count)] =
            sum.value(QStringView(count)).toInteger() + hook[QStringView(count)].toInteger();
    if (hook[u"last_stored"].toDouble() > sum.value(u"last_stored").toDouble())
        sum[u"last_stored"] = hook[u"last_stored"];
    if (hook[u"last_refusal"][u"at"].toDouble() > sum.value(u"last_refusal")[u"at"].toDouble())
        sum[u"last_refusal"] = hook[u"last_refusal"];
}

/// Adds up the nodes' counts. `counted` gets their ids, so that a node with two addresses counts once.
QJsonArray summedHooks(const std::vector<NodeAnswer>& answers, QStringList& counted)
{
    QMap<QString, QJsonObject> byName;
    for (const NodeAnswer& answer : answers) {
        const QJsonObject said = answer.object();
        if (!answer.answered || counted.contains(said[u"node_id"].toString()))
            continue;
        counted.append(said[u"node_id"].toString());
        for (const auto& value : said[u"hooks"].toArray()) {
            const QJsonObject hook = value.toObject();
            if (QJsonObject& sum = byName[hook[u"name"].toString()]; sum.isEmpty())
                sum = hook;
            else
                addHookCounts(sum, hook);
        }
    }
    QJsonArray hooks;
    for (const QJsonObject& hook : std::as_const(byName))
        hooks.append(hook);
    return hooks;
}

void printHooks(const QJsonArray& hooks, const QStringList& counted)
{
    if (hooks.isEmpty())
        return print(QStringLiteral("there is no hook; see dsmsg hook --help"));
    Table table({{"path"},
                 {"from"},
                 {"to"},
                 {"stored", true},
                 {"repeated", true},
                 {"refused", true},
                 {"last stored"}});
    QStringList notes;
    for (const auto& value : hooks) {
        const QJsonObject hook = value.toObject();
        const auto text = [&hook](QStringView name) { return printable(hook[name].toString()); };
        const auto count = [&hook](QStringView name) { return grouped(quint64(hook[name].toInteger())); };
        table.addRow(
            {{text(u"path")},
             {text(u"from")},
             {text(u"to")},
             {count(u"stored")},
             {count(u"repeated")},
             {count(u"refused"), hook[u"refused"].toInteger() > 0 ? Style::Bad : Style::Plain},
             {hook[u"last_stored"].isDouble() ? localTime(hook[u"last_stored"].toDouble()) : QString()}});
        if (const QJsonValue last = hook[u"last_refusal"]; last.isObject())
            notes.append(printable(QStringLiteral("%1 last refused %2 at %3: %4")
                                       .arg(hook[u"name"].toString(), last[u"address"].toString(),
                                            localTime(last[u"at"].toDouble()), last[u"reason"].toString())));
        for (const QString& what : {QStringLiteral("id"), QStringLiteral("key")}) {
            if (const QString field = QStringLiteral("without_") + what; hook[field].toInteger() > 0)
                notes.append(QStringLiteral("%1 has found no %2 at %3 in %4 deliveries; check --%2-from")
                                 .arg(text(u"name"), what, text(QString(what + QStringLiteral("_from"))),
                                      count(field)));
        }
        if (!hook[u"exclusive"].toBool())
            notes.append(
                QStringLiteral("%1 is not exclusive: others may send to %2").arg(text(u"name"), text(u"to")));
        if (hook[u"overlap_ends"].isDouble())
            notes.append(QStringLiteral("%1 accepts its previous secret until %2")
                             .arg(text(u"name"), localTime(hook[u"overlap_ends"].toDouble())));
    }
    notes.append(QLatin1String("counted by ") + printable(counted.join(QLatin1String(", "))));
    print((table.lines() + notes).join(u'\n'));
}

int showHook(const QJsonObject& hook, const QStringList& counted, const CommandLine& line)
{
    static constexpr ListColumn settings[] = {{"hook", "name"},
                                              {"id from", "id_from"},
                                              {"key from", "key_from"},
                                              {"id space", "id_space"},
                                              {"header", "header"},
                                              {"hash", "hash"},
                                              {"url", "url"}};
    if (hook.isEmpty()) {
        tellMissing(line, nouns::hook, line.positional().at(1));
        return ExitCode::Refused;
    }
    line.isSet("json") ? print(compact(hook)) : print(jsonFields(hook, settings));
    if (!line.isSet("json"))
        printHooks(QJsonArray() << hook, counted);
    return ExitCode::Ok;
}

int showHooks(const std::vector<NodeAnswer>& answers, const CommandLine& line)
{
    for (const NodeAnswer& answer : answers) {
        if (!answer.answered)
            complain(printable(answer.problem));
    }
    QStringList counted;
    const QJsonArray hooks = summedHooks(answers, counted);
    if (counted.isEmpty())
        return failureOf(answers);
    if (line.positional().size() > 1)
        return showHook(entryNamed(objectWith({{"hooks", hooks}}), nouns::hook, line.positional().at(1)),
                        counted, line);
    if (line.isSet("json"))
        printList(line,
                  compact(objectWith({{"hooks", hooks}, {"nodes", QJsonArray::fromStringList(counted)}})),
                  "hooks");
    else
        printHooks(hooks, counted);
    return ExitCode::Ok;
}

} // namespace

int listHooks(client::Client& client, const CommandLine& line)
{
    return showHooks(
        askEachNode(client, {client::HttpRequest::Method::Get, QStringLiteral("/cluster/hooks"), {}, {}}),
        line);
}

} // namespace dsmsg::cli
