// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg bridges`: lists the bridges to other engines, with their progress and their errors.
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/BridgeText.h"
#include "app/cli/Commands.h"
#include "app/cli/Console.h"
#include "app/cli/OneRequest.h"
#include "app/cli/Texts.h"

namespace dsmsg::cli {

namespace bridgesParts {

using Method = client::HttpRequest::Method;

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "bridges", "[OPTIONS]",
        "Shows the bridges to other engines (dsmsg-bridge): how far each is behind, how fast it moves messages,\n"
        "and why it fails. The lag of an outgoing bridge also counts messages that it does not select.",
        "  dsmsg bridges\n"
        "  dsmsg bridges --forget archive"};
    static constexpr CommandLine::Option options[] = {
        {"forget", "NAME", "forget a bridge that is gone for good, so that retention does not wait for it"},
        CommandLine::localOption,
    };
    return CommandLine(page, {options});
}

void show(const QByteArray& answer)
{
    const QStringList lines =
        bridgesInWords(QJsonDocument::fromJson(answer).object().value("bridges"_L1).toArray());
    print(lines.isEmpty() ? u"there is no bridge; see dsmsg-bridge --help"_s : lines.join(QLatin1Char('\n')));
}

int run(const CommandLine& line)
{
    if (!line.positional().isEmpty())
        return line.wrongUsage(filled("takes no argument '%1'", printable(line.positional().first())));
    const auto options = line.clientOptions();
    if (!options)
        return ExitCode::Usage;
    client::Client client(*options);
    const QString path = u"/bridges"_s;
    if (!line.isSet("forget"))
        return runOneRequest(
            client, {Method::Get, path, {}, {}}, client::Client::To::AnyNode,
            [&line](const QByteArray& answer) { line.isSet("json") ? print(answer) : show(answer); });
    const QString name = line.text("forget");
    const QString one = path + QLatin1Char('/') + QString::fromLatin1(QUrl::toPercentEncoding(name));
    return runOneRequest(
        client, {Method::Delete, one, {}, {}}, client::Client::To::Leader, [&](const QByteArray& answer) {
            if (line.isSet("json"))
                print(answer);
            else
                print(filled("the cluster has forgotten the bridge %1", printable(name)));
        });
}

} // namespace bridgesParts

const Command bridgesCommand{"bridges", "show the bridges to other engines", bridgesParts::commandLine,
                             bridgesParts::run};

} // namespace dsmsg::cli
