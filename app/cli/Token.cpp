// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg token`: creates, lists and revokes tokens. A new token is shown only once, so its file is created
// before the token is.
#include <QCoreApplication>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/Commands.h"
#include "app/cli/Console.h"
#include "app/cli/Interrupt.h"
#include "app/cli/OneRequest.h"
#include "app/cli/TokenText.h"
#include "core/base/NewSecret.h"

namespace dsmsg::cli {

namespace tokenParts {

using Method = client::HttpRequest::Method;
using To = client::Client::To;

constexpr Milliseconds longestLife = std::chrono::hours(24 * 3650);

CommandLine commandLine()
{
    return CommandLine(
        {QStringLiteral("token"),
         QStringLiteral("ACTION [OPTIONS]"),
         QStringLiteral(
             "  create NAME --allow RIGHT[,RIGHT...]    give out a token, which is printed this once\n"
             "  list                                    show who has one, and what each may do\n"
             "  revoke NAME                             it is refused from now on\n\n"
             "Rights: send:NAME (to that recipient), as:NAME (under that sender name), read:NAME (messages to NAME),\n"
             "consume:NAME (its inbox), observe, administer. NAME may end in * for all that begin so; without :NAME a\n"
             "right is for all names.\n\n"
             "Until the first token exists, everybody may do everything. The first one must administer and has no end. Once\n"
             "it exists, the cluster refuses whoever shows no token.\n\n"
             "Exit codes: 0 done; 1 refused; 2 wrong usage; 3 no answer in time; 130 interrupted."),
         QStringLiteral(
             "  dsmsg token create admin --allow administer --out admin.token\n"
             "  dsmsg token create shop --allow send:orders,read:orders --expires 90d --token-file admin.token\n"
             "  dsmsg token revoke shop --token-file admin.token"),
         {QStringLiteral("create"), QStringLiteral("list"), QStringLiteral("revoke")}},
        {
            {QStringLiteral("allow"), QStringLiteral("RIGHT[,RIGHT...]"),
             QStringLiteral("create: what its holder may do; may be given several times")},
            {QStringLiteral("expires"), QStringLiteral("DURATION"),
             QStringLiteral("create: how long it is good, such as 30d (for ever)")},
            {QStringLiteral("out"), QStringLiteral("FILE"),
             QStringLiteral("create: write it to this new file, which only you can read")},
            {QStringLiteral("open"), QString(),
             QStringLiteral("revoke: even the last token, which opens the cluster to everybody")},
        });
}

void showAll(const QJsonObject& answer)
{
    const QJsonArray tokens = answer.value(QLatin1String("tokens")).toArray();
    if (tokens.isEmpty())
        return print(QStringLiteral("there is no token: everybody may do everything"));
    Table table({{QStringLiteral("name")},
                 {QStringLiteral("created")},
                 {QStringLiteral("expires")},
                 {QStringLiteral("allow")}});
    for (const auto& value : tokens) {
        const QJsonObject token = value.toObject();
        table.addRow({{printable(token.value(QLatin1String("name")).toString())},
                      {localTime(token.value(QLatin1String("created")).toDouble())},
                      {endOf(token)},
                      {rightsOf(token)}});
    }
    print(table.lines().join(QLatin1Char('\n')));
}

/// Writes the new token to `file` if that is open, else to stdout. The remaining output is for people.
void handOver(const QByteArray& answer, QFile& file, bool asJson, bool isFirst)
{
    QJsonObject made = QJsonDocument::fromJson(answer).object();
    const QByteArray token = made.value(QLatin1String("token")).toString().toLatin1();
    bool isKept = false;
    if (file.isOpen()) {
        isKept = file.write(token + '\n') > 0 && file.flush();
        if (!isKept)
            complain(QStringLiteral("cannot write %1: %2. The token follows on stdout")
                         .arg(file.fileName(), file.errorString()));
    }
    if (isKept)
        made.remove(QLatin1String("token"));
    if (asJson)
        print(QJsonDocument(made).toJson(QJsonDocument::Compact));
    else if (!isKept)
        print(token);
    if (!isKept)
        complain(QStringLiteral("keep this token: it is not shown again"));
    if (isFirst)
        complain(
            QStringLiteral("from now on the cluster refuses whoever shows no token. Show this one by "
                           "--token-file FILE, and give one to each program: dsmsg token create --help"));
}

int create(const CommandLine& line, client::Client::Options options)
{
    QJsonArray rights;
    for (const QString& right : line.texts("allow").join(QLatin1Char(',')).split(QLatin1Char(','))) {
        if (!right.trimmed().isEmpty())
            rights.append(right.trimmed());
    }
    if (rights.isEmpty())
        return line.wrongUsage(
            QStringLiteral("say what the token is for, such as --allow send:orders,read:orders"));
    const auto life = line.seconds("expires", Milliseconds(0), longestLife);
    if (!life)
        return ExitCode::Usage;
    QJsonObject body{{QStringLiteral("name"), line.positional().at(1)}, {QStringLiteral("allow"), rights}};
    if (line.isSet("expires"))
        body.insert(QStringLiteral("expires_in"), double(life->count()) / 1000);
    QFile file(line.text("out"));
    if (line.isSet("out") && !file.open(QIODevice::WriteOnly | QIODevice::NewOnly,
                                        QFileDevice::ReadOwner | QFileDevice::WriteOwner)) {
        complain(QStringLiteral("no token was made, because %1 cannot be: %2")
                     .arg(file.fileName(), file.errorString()));
        return ExitCode::Refused;
    }

    // The client chooses the secret, so that it can repeat the request after a lost answer. The first token
    // closes the cluster, so a repeat of its creation needs that token.
    const std::string secret = newSecret();
    body.insert(QStringLiteral("token"), QString::fromStdString(secret));
    const bool isFirst = options.access.token.isEmpty();
    if (isFirst)
        options.access.token = QByteArray::fromStdString(secret);
    const Interrupt interrupt([] { QCoreApplication::exit(ExitCode::Interrupted); });
    client::Client client(std::move(options));
    const int code = runOneRequest(
        client,
        {Method::Post, QStringLiteral("/tokens"), QString(),
         QJsonDocument(body).toJson(QJsonDocument::Compact)},
        To::Leader, [&](const QByteArray& answer) { handOver(answer, file, line.isSet("json"), isFirst); });
    if (code == ExitCode::Ok)
        return code;
    if (file.isOpen())
        file.remove();
    if (isFirst && code == ExitCode::Refused)
        complain(QStringLiteral(
            "if the cluster has tokens already, show one that administers: --token-file FILE"));
    return code;
}

int run(const CommandLine& line)
{
    const QStringList words = line.positional();
    const QString action = words.value(0);
    const bool lists = action == QLatin1String("list") && words.size() == 1;
    const bool creates = action == QLatin1String("create") && words.size() == 2;
    const bool revokes = action == QLatin1String("revoke") && words.size() == 2;
    if (!lists && !creates && !revokes)
        return line.wrongAction();
    auto options = line.clientOptions();
    if (!options)
        return ExitCode::Usage;
    if (creates)
        return create(line, std::move(*options));
    client::Client client(*options);
    if (lists)
        return runOneRequest(client, {Method::Get, QStringLiteral("/tokens"), QString(), {}}, To::AnyNode,
                             [&line](const QByteArray& answer) {
                                 if (line.isSet("json"))
                                     print(answer);
                                 else
                                     showAll(QJsonDocument::fromJson(answer).object());
                             });
    const QString path =
        QStringLiteral("/tokens/") + QString::fromLatin1(QUrl::toPercentEncoding(words.at(1)));
    return runOneRequest(
        client, {Method::Delete, path, line.isSet("open") ? QStringLiteral("open=true") : QString(), {}},
        To::Leader, [&](const QByteArray& answer) {
            print(line.isSet("json") ? QString::fromUtf8(answer)
                                     : QStringLiteral("%1 is revoked").arg(printable(words.at(1))));
        });
}

} // namespace tokenParts

const Command tokenCommand{"token", "give out, show and revoke tokens", tokenParts::commandLine,
                           tokenParts::run};

} // namespace dsmsg::cli
