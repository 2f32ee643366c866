// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/calls/OneRequest.h"

namespace dsmsg::cli {

int runOneRequest(client::Client& client, const client::Call::Request& request, client::Client::To to,
                  const std::function<void(const QByteArray&)>& show)
{
    client.request(request, to, showAndExit(std::cref(show)));
    return QCoreApplication::exec();
}

void exitWith(const Error& error)
{
    const bool lacksRoute = error.text.contains("there is nothing at /");
    complain(printable(QString::fromStdString(error.text)) +
             QLatin1String(
                 lacksRoute ? ". The node may need an upgrade; dsmsg status --json shows its version" : ""));
    QCoreApplication::exit(exitCodeOf(error));
}

} // namespace dsmsg::cli
