// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/process/ExitCode.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/calls/Members.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

namespace {

struct ExitCodeText
{
    ExitCode code;
    const char* name; ///< one word, as in JSON
    const char* meaning;
};

constexpr ExitCodeText exitCodeRows[] = {
    {ExitCode::Ok, "ok", "done"},
    {ExitCode::Refused, "refused",
     "refused, and a retry will not help; soak, verify, doctor, bench: a problem was found"},
    {ExitCode::Usage, "usage",
     "wrong command line, or unfinished work would be lost without --yes; nothing was done"},
    {ExitCode::Unreachable, "unreachable",
     "no usable answer in time, and certainly nothing stored; request: no answer yet, the question is stored"},
    {ExitCode::Undecided, "undecided",
     "a message may or may not be stored; safe to send again with the same --id"},
    {ExitCode::BelowQuorum, "below_quorum",
     "stored on a majority, but on fewer nodes than the cluster's --quorum asks for"},
    {ExitCode::OutputLost, "output_lost", "stdout could not be written, as on a full disk"},
    {ExitCode::Interrupted, "interrupted",
     "Ctrl+C or SIGTERM before the end; the results so far are printed"},
};

} // namespace

QString exitCodesPage()
{
    QStringList lines;
    for (const ExitCodeText& entry : exitCodeRows)
        lines.append(u"  %1  %2  %3"_s.arg(int(entry.code), 3)
                         .arg(QLatin1String(entry.name), -12)
                         .arg(QLatin1String(entry.meaning)));
    return lines.join(QLatin1Char('\n'));
}

QByteArray exitCodesJson()
{
    QJsonArray array;
    for (const ExitCodeText& entry : exitCodeRows)
        array.append(objectWith({{"code", int(entry.code)},
                                 {"name", QLatin1String(entry.name)},
                                 {"meaning", QLatin1String(entry.meaning)}}));
    return QJsonDocument(array).toJson(QJsonDocument::Compact);
}

ExitCode exitCodeOf(const Error& error)
{
    return error.kind == Error::Kind::Invalid ? ExitCode::Refused : ExitCode::Unreachable;
}

} // namespace dsmsg::cli
