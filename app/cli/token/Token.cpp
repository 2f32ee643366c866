// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg token`: creates, lists, changes, rotates and revokes tokens. A new token is shown only once, so its
// file is created before the token is.
#include <algorithm>

#include <QCoreApplication>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/Commands.h"
#include "app/cli/arguments/ListOptions.h"
#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/Interrupt.h"
#include "app/cli/token/Leaving.h"
#include "app/cli/token/Rotate.h"
#include "app/cli/token/TokenOptions.h"
#include "app/cli/token/TokenText.h"
#include "app/cli/words/Names.h"
#include "core/base/NewSecret.h"

namespace dsmsg::cli {

namespace tokenParts {

using Method = client::HttpRequest::Method;
using To = client::Client::To;

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "token", "ACTION [OPTIONS]",
        "  create NAME --allow RIGHT[,RIGHT...]    create a token; its secret is printed only once\n"
        "  list                                    show the tokens and their rights\n"
        "  show NAME                               show one token, with what it owns; user:NAME is an MQTT user\n"
        "  set NAME OPTION...                      change the given settings, and keep the secret\n"
        "  rotate NAME                             give it a new secret; the previous one works for --overlap\n"
        "  revoke NAME [--to TOKEN | --purge]      revoke it; without an option, what it owns is orphaned\n"
        "  orphans [ID [--to TOKEN | --purge]]     show what revoked tokens have left, hand it over, or remove it\n\n"
        "Rights: send:NAME (to that recipient), as:NAME (under that sender name), read:NAME (messages to NAME),\n"
        "consume:NAME (work on its queue, use its inbox), observe, administer. NAME may end in * to match a prefix.\n"
        "observe with read:NAME also shows the jobs of that queue.\n"
        "Without :NAME a right is for all names. publish:FILTER, subscribe:FILTER and deny:FILTER take a topic filter.\n"
        "endpoint:NAME manages that webhook endpoint, for topics that the token may read. deliver is for the bridge that\n"
        "serves all endpoints, and sees their events and secrets. backup is for dsmsg backup, and includes observe.\n\n"
        "After revoke or rotate, update the file for dsmsg apply, if you have one: remove the token, or renew its secret.\n\n"
        "With set, 0 removes a limit, --expires 0 removes the expiry, and --id-space '' removes the id space.\n\n"
        "Until the first token exists, programs on a node's machine may do everything. The first token must have the right\n"
        "administer, and must not expire. Once it exists, the cluster refuses requests without a token.\n\n"
        "Exit codes: 0 done; 1 refused; 2 wrong usage; 3 no answer in time; 130 interrupted.\n\n"
        "Edge cases of rotate:\n"
        "- --out replaces the file in one step, and keeps its owner and permissions. Running commands and bridges read\n"
        "  their token file again.\n"
        "- rotate first requests an overlap of --timeout plus 60 s, so that it can retry, and then shortens the overlap.\n"
        "- If the cluster's answer is lost, the new secret is in FILE.new, or on stdout. Repeat the command with the same\n"
        "  --out. If your own token is refused by then, use --token-file FILE.new.",
        "  dsmsg token create admin --allow administer --out admin.token\n"
        "  dsmsg token create shop --allow send:orders,read:orders --expires 90d --token-file admin.token\n"
        "  dsmsg token set shop --rate 500 --queues 20 --token-file admin.token\n"
        "  dsmsg token rotate shop --out shop.token --token-file admin.token\n"
        "  dsmsg token revoke shop --to warehouse --token-file admin.token",
        "create list show set rotate revoke orphans"};
    return CommandLine(page, {tokenOptions, leavingOptions, {&CommandLine::localOption, 1}});
}

void showAll(const QJsonObject& answer)
{
    const QJsonArray tokens = arrayAt(answer, "tokens");
    if (tokens.isEmpty())
        return print(u"there is no token: everybody may do everything"_s);
    QList<QStringList> rows;
    for (const auto& value : tokens) {
        const QJsonObject token = value.toObject();
        rows.append(QStringList{printable(textAt(token, "name")), localTime(numberAt(token, "created")),
                                endOf(token), overlapOf(token), printable(textAt(token, "id_space")),
                                limitsOf(token), rightsOf(token)});
    }
    const QList<Table::Column> columns{{"name"},     {"created"}, {"expires"}, {"overlap ends"},
                                       {"id space"}, {"limits"},  {"allow"}};
    print(filledColumns(columns, rows).join(QLatin1Char('\n')));
}

/// Writes the new token to `file` if that is open, else to stdout. The remaining output is for people.
void handOver(const QByteArray& answer, QFile& file, const CommandLine& line, bool isFirst)
{
    QJsonObject made = QJsonDocument::fromJson(answer).object();
    const QByteArray token = textAt(made, "token").toLatin1();
    bool isKept = line.isSet("secret-file");
    if (file.isOpen()) {
        isKept = file.write(token + '\n') > 0 && file.flush();
        if (!isKept)
            complain(filled("cannot write %1: %2. The token follows on stdout", file.fileName(),
                            file.errorString()));
    }
    if (isKept)
        made.remove("token"_L1);
    if (line.isSet("json"))
        print(compact(made));
    else if (!isKept)
        print(token);
    if (!isKept)
        complain(u"keep this token: it is not shown again"_s);
    if (isFirst)
        complain(u"from now on the cluster refuses requests without a token. Use this token with "
                 "--token-file FILE, and give each program its own: dsmsg token create --help"_s);
}

int create(const CommandLine& line, client::Client::Options options, QJsonObject body)
{
    put(body, "name", line.positional().at(1));
    QFile file(line.text("out"));
    if (line.isSet("out") && !file.open(QIODevice::WriteOnly | QIODevice::NewOnly,
                                        QFileDevice::ReadOwner | QFileDevice::WriteOwner)) {
        complain(filled("no token was created, because %1 cannot be created: %2", file.fileName(),
                        file.errorString()));
        return ExitCode::Refused;
    }

    // The client chooses the secret, so that it can repeat the request after a lost answer. The first token
    // closes the cluster, so a repeat of its creation needs that token.
    const std::string secret = line.isSet("secret-file") ? textAt(body, "token").toStdString() : newSecret();
    put(body, "token", QString::fromStdString(secret));
    const bool isFirst = options.access.token.isEmpty();
    if (isFirst)
        options.access.token = QByteArray::fromStdString(secret);
    const Interrupt interrupt([] { QCoreApplication::exit(ExitCode::Interrupted); });
    client::Client client(std::move(options));
    const int code = runOneRequest(client, {Method::Post, u"/tokens"_s, QString(), compact(body)}, To::Leader,
                                   [&](const QByteArray& answer) { handOver(answer, file, line, isFirst); });
    if (code == ExitCode::Ok)
        return code;
    if (file.isOpen())
        file.remove();
    if (isFirst && code == ExitCode::Refused)
        complain(
            u"if the cluster already has tokens, use one with the right administer: --token-file FILE"_s);
    return code;
}

int change(const CommandLine& line, client::Client::Options options, const QJsonObject& body)
{
    if (body.isEmpty())
        return line.wrongUsage(u"say what to change, such as --rate 100 or --allow send:orders"_s);
    client::Client client(std::move(options));
    return runOneRequest(client, {Method::Put, tokenPath(line.positional().at(1)), QString(), compact(body)},
                         To::Leader, [&line](const QByteArray& answer) {
                             line.isSet("json")
                                 ? print(answer)
                                 : print(tokenInWords(QJsonDocument::fromJson(answer).object()));
                         });
}

/// The actions that take a description of the token.
int describe(const CommandLine& line, const QString& action)
{
    auto options = line.clientOptions();
    const auto body = options ? readTokenOptions(line) : std::nullopt;
    if (!body)
        return ExitCode::Usage;
    if (action == "create"_L1)
        return create(line, std::move(*options), *body);
    return action == "set"_L1 ? withNearest(line, nouns::token, line.positional().at(1),
                                            change(line, std::move(*options), *body))
                              : rotateToken(line, std::move(*options), *body);
}

int run(const CommandLine& line)
{
    const QStringList words = line.positional();
    const QString action = words.value(0);
    const bool lists = action == "list"_L1;
    if (!line.actions().contains(action) ||
        (words.size() != (lists ? 1 : 2) && words != QStringList{u"orphans"_s}))
        return line.wrongAction();
    // Earlier releases have ignored --open with other actions.
    if (!line.fitsAction(std::span(leavingOptions).first(3)))
        return ExitCode::Usage;
    if (action == "create"_L1 || action == "set"_L1 || action == "rotate"_L1)
        return describe(line, action);
    const auto options = line.clientOptions();
    if (!options)
        return ExitCode::Usage;
    client::Client client(*options);
    if (lists)
        return runOneRequest(client, {Method::Get, u"/tokens"_s, QString(), {}}, To::AnyNode,
                             [&line](const QByteArray& answer) {
                                 if (line.isSet("json"))
                                     printList(line, answer, "tokens");
                                 else
                                     showAll(QJsonDocument::fromJson(answer).object());
                             });
    if (action == "show"_L1)
        return showToken(line, client, words.at(1));
    return action == "orphans"_L1 ? tendOrphans(line, client, words.value(1))
                                  : revokeToken(line, client, words.at(1));
}

} // namespace tokenParts

const Command tokenCommand{"token", "create, show, change, rotate and revoke tokens", tokenParts::commandLine,
                           tokenParts::run};

} // namespace dsmsg::cli
