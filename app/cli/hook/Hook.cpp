// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg hook`: creates, lists, changes and removes the addresses of sources of webhooks.
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include "app/cli/Commands.h"
#include "app/cli/arguments/When.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/hook/Hook.h"
#include "app/cli/hook/HookList.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/Texts.h"
#include "app/cli/words/Names.h"
#include "app/program/WebhookSecrets.h"
#include "core/signing/Kind.h"

namespace dsmsg::cli {

namespace hookParts {

using Method = client::HttpRequest::Method;

CommandLine commandLine()
{
    QStringList kinds;
    for (const signing::Kind& kind : signing::kinds())
        kinds.append(QString::fromLatin1(kind.name.data(), qsizetype(kind.name.size())));
    static const QRegularExpression fullLine(QStringLiteral("(.{90,}?) "));
    const QString kindsInLines = QString::fromStdString("KIND is one of " + signing::kindsInWords() + '.')
                                     .replace(fullLine, QStringLiteral("\\1\n"));
    static const QByteArray text =
        QStringLiteral(
            "  create NAME --from KIND --secret-file FILE    accept the signed webhooks of a source at /hooks/NAME\n"
            "  list                                          show the hooks, their counts and their last refusals\n"
            "  show NAME                                     show one hook, with its settings\n"
            "  set NAME OPTION...                            change the given settings; '' removes a setting\n"
            "  rotate NAME --secret-file FILE                give it a new secret; the previous one works for --overlap\n"
            "  remove NAME                                   remove it; its requests are refused from now on\n\n"
            "%1 standard is Standard Webhooks, and hmac is for any source that signs the body.\n"
            "PLACE is header:NAME, or body:PATH as in body:data.object.customer.\n\n"
            "Exit codes: 0 done; 1 refused; 2 wrong usage; 3 no answer in time.")
            .arg(kindsInLines)
            .toUtf8();
    static const CommandLine::Page page{
        "hook", "ACTION [OPTIONS]", text.constData(),
        "  dsmsg hook create payments --from standard --secret-file payments.secret\n"
        "  dsmsg hook create tickets --from hmac --header X-Signature --id-from body:id --secret-file desk.secret\n"
        "  dsmsg hook rotate payments --secret-file new.secret\n"
        "  dsmsg hook list",
        "create list show set rotate remove"};
    static const QByteArray choices = kinds.join(u' ').toLatin1();
    static const CommandLine::Option options[] = {
        {"from", "KIND", "create: the kind of source", choices.constData()},
        {"secret-file", "FILE",
         "the secret that the source signs with, or its public key; -: standard input"},
        {"to", "NAME", "the recipient of its messages (the name of the hook)"},
        {"exclusive", "", "only hooks may send to that recipient, so all its jobs are signed (the default)"},
        {"not-exclusive", "", "let others send to that recipient, too"},
        {"id-from", "PLACE", "where to find the event id, for deduplication (depends on KIND)"},
        {"key-from", "PLACE", "where to find the key; a queue keeps events with the same key in order"},
        {"header", "NAME", "hmac: the header with the signature"},
        {"hash", "HASH", "hmac: the hash (sha256)", "sha1 sha256 sha512"},
        {"url", "URL", "the public URL, if the source signs it and a proxy changes its host or path"},
        {"verify-token", "TEXT", "the token that a source sends when it verifies the URL with a GET"},
        {"overlap", "DURATION", "rotate, set: how long the previous secret stays valid from now (24h)"},
        {"yes", "",
         "create: go on without asking, even if the present senders of the recipient are locked out"},
        CommandLine::localOption,
    };
    return CommandLine(page, {options});
}

Result<QString> secretIn(const QString& file)
{
    const auto secrets = app::readWebhookSecrets(file == u"-" ? QStringLiteral("/dev/stdin") : file);
    if (!secrets)
        return secrets.error();
    if (secrets->size() > 1)
        return Error{Error::Kind::Invalid,
                     file.toStdString() + " has " + std::to_string(secrets->size()) +
                         " lines that could be the secret; keep only the line with the secret"};
    static const QRegularExpression wrapped(QStringLiteral(R"(\A(["'].*["']|[A-Z_]+=[^=].*)\z)"));
    if (secrets->constFirst().contains(wrapped))
        complain(file + QLatin1String(": its quotes, or the name before =, count as a part of the secret"));
    return secrets->constFirst();
}

/// Complains and returns nothing when the options are wrong.
std::optional<QJsonObject> settingsIn(const CommandLine& line)
{
    QJsonObject body;
    for (const char* option : {"to", "id-from", "key-from", "header", "url", "verify-token"}) {
        if (line.isSet(option))
            body[QString::fromLatin1(option).replace(u'-', u'_')] = line.text(option);
    }
    for (const char* option : {"from", "hash"}) {
        if (line.isSet(option))
            body[QLatin1String(option)] = line.choice(option, "");
    }
    if (line.isSet("exclusive") && line.isSet("not-exclusive")) {
        line.wrongUsage(QStringLiteral("give --exclusive or --not-exclusive, but not both"));
        return std::nullopt;
    }
    if (line.isSet("exclusive") || line.isSet("not-exclusive"))
        body[u"exclusive"] = line.isSet("exclusive");
    std::optional<double> overlap;
    if (!line.duration("overlap", overlap))
        return std::nullopt;
    if (overlap)
        body[u"overlap"] = *overlap;
    if (!line.isSet("secret-file"))
        return body;
    const auto secret = secretIn(line.text("secret-file"));
    if (!secret) {
        line.wrongUsage(QLatin1String("--secret-file: ") +
                        printable(QString::fromStdString(secret.error().text)));
        return std::nullopt;
    }
    body[u"secret"] = *secret;
    return body;
}

/// Describes why the options do not fit the action; empty: they fit.
QString misfit(const QString& action, const QJsonObject& body)
{
    if (action == u"list" || action == u"show" || action == u"remove")
        return body.isEmpty() ? QString() : action + QLatin1String(" takes no settings");
    if (action == u"create" && body.contains(u"overlap"))
        return QStringLiteral("--overlap is for rotate and set");
    if ((action == u"create") != body.contains(u"from"))
        return action == u"create"
                   ? QStringLiteral("name the kind of source with --from KIND")
                   : QStringLiteral("--from cannot be changed; remove the hook, and create it again");
    if (action != u"set" && !body.contains(u"secret"))
        return QStringLiteral("name the file with the source's secret: --secret-file FILE");
    return body.isEmpty() ? QStringLiteral("say what to change, such as --to orders") : QString();
}

QString inWords(const QJsonObject& hook, const QUrl& node)
{
    QString text = QStringLiteral("%1 takes the webhooks of %2, as messages to %3")
                       .arg(node.adjusted(QUrl::RemoveUserInfo | QUrl::StripTrailingSlash).toString() +
                                hook[u"path"].toString(),
                            hook[u"from"].toString(), hook[u"to"].toString());
    if (hook[u"exclusive"].toBool())
        text += QLatin1String(", where nobody else may send");
    if (hook[u"overlap_ends"].isDouble())
        text += QLatin1String(". Its previous secret is valid until ") +
                localTime(hook[u"overlap_ends"].toDouble());
    return printable(text);
}

/// What an exclusive hook would do to the others that send to its recipient.
Result<Impact> impactOfHook(const CommandLine& line, const QString& recipient)
{
    const auto page =
        lookAhead(line, QStringLiteral("/messages"),
                  filled("recipient=%1&before=%2&limit=1", encoded(recipient), QString::number(numberMax)));
    // The request for the hook says better why this token may not make one.
    if (!page && page.error().kind == Error::Kind::Busy)
        return page.error();
    const QJsonValue newest = page ? page->value(u"messages")[0] : QJsonValue();
    if (!newest.isObject() || newest[u"id_space"].toString().startsWith(u"hook:"))
        return Impact{{}, Impact::Consent::None};
    return Impact{
        printable(filled("%1 has messages from %2. With this hook, nobody else may send there. To allow "
                         "it, add --not-exclusive; or name another recipient with --to",
                         recipient, newest[u"sender"].toString()))};
}

int run(const CommandLine& line)
{
    const QStringList words = line.positional();
    const QString action = words.value(0);
    if (!line.actions().contains(action) || words.size() != (action == u"list" ? 1 : 2))
        return line.wrongAction();
    const auto options = line.clientOptions();
    auto body = options ? settingsIn(line) : std::nullopt;
    if (!body || !options)
        return ExitCode::Usage;
    if (const QString why = misfit(action, *body); !why.isEmpty())
        return line.wrongUsage(why);
    client::Client client(*options);
    if (action == u"list" || action == u"show")
        return listHooks(client, line);

    const QString& name = words.at(1);
    client::Call::Request request{Method::Post, QStringLiteral("/cluster/hooks"), {}, {}};
    if (action == u"create") {
        const auto impact = [&] { return impactOfHook(line, body->value(u"to").toString(name)); };
        if (const auto code = body->contains(u"exclusive") ? std::nullopt : withoutConsent(line, impact))
            return *code;
        body->insert(u"name", name);
    } else {
        request.method = action == u"remove" ? Method::Delete : Method::Put;
        request.path += u'/' + encoded(name);
    }
    if (action != u"remove")
        request.body = QJsonDocument(*body).toJson(QJsonDocument::Compact);
    const int code =
        runOneRequest(client, request, client::Client::To::Leader, [&](const QByteArray& answer) {
            if (line.isSet("json"))
                print(answer);
            else if (action == u"remove")
                print(QStringLiteral("the hook %1 is removed").arg(printable(name)));
            else
                print(inWords(QJsonDocument::fromJson(answer).object(), options->endpoints.constFirst()));
            const QJsonDocument hook = QJsonDocument::fromJson(answer);
            if (const QString warning = hook[u"warning"].toString(); !warning.isEmpty())
                complain(printable(warning));
        });
    return action == u"create" ? code : withNearest(line, nouns::hook, name, code);
}

} // namespace hookParts

const Command hookCommand{"hook", "manage hooks, which receive signed webhooks", hookParts::commandLine,
                          hookParts::run};

} // namespace dsmsg::cli
