// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/Confirm.h"

#include <unistd.h>

#include <QCoreApplication>
#include <QJsonDocument>
#include <QTextStream>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/ExitCode.h"

namespace dsmsg::cli {

std::optional<int> withoutConsent(const CommandLine& line, const std::function<Result<Impact>()>& foresee)
{
    if (line.isSet("yes"))
        return std::nullopt;
    const Result<Impact> impact = foresee();
    if (!impact) {
        complain(printable(QString::fromStdString(impact.error().text)));
        return exitCodeOf(impact.error());
    }
    if (impact->consent == Impact::Consent::None)
        return std::nullopt;
    if (canAsk())
        return confirm(impact->words, impact->question) ? std::nullopt
                                                        : std::optional<int>(ExitCode::Refused);
    if (impact->consent == Impact::Consent::AtTerminal)
        return std::nullopt;
    writeTo(STDERR_FILENO, impact->words.toUtf8() + '\n');
    complain(u"nothing was changed; to go on, add --yes"_s);
    return ExitCode::Usage;
}

Result<QJsonObject> lookAhead(const CommandLine& line, const client::Call::Request& request)
{
    client::Client client(*line.clientOptions());
    Result<QJsonObject> found = QJsonObject();
    client.request(request, client::Client::To::Leader, [&found](const Result<QByteArray>& answer) {
        found = answer ? Result<QJsonObject>(QJsonDocument::fromJson(*answer).object())
                       : Result<QJsonObject>(answer.error());
        QCoreApplication::exit();
    });
    QCoreApplication::exec();
    return found;
}

Result<QJsonObject> lookAhead(const CommandLine& line, const QString& path, const QString& query)
{
    return lookAhead(line, {client::HttpRequest::Method::Get, path, query, {}});
}

bool canAsk()
{
    return isTerminal(STDIN_FILENO) && isTerminal(STDERR_FILENO);
}

bool confirm(const QString& what, const QString& question)
{
    writeTo(STDERR_FILENO, filled("%1\n%2 [y/N] ", what, question).toUtf8());
    const QString reply = QTextStream(stdin).readLine().trimmed().toLower();
    const bool agreed = reply == "y"_L1 || reply == "yes"_L1;
    if (!agreed)
        complain(u"nothing was changed"_s);
    return agreed;
}

} // namespace dsmsg::cli
