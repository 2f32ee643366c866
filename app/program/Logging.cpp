// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/program/Logging.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLoggingCategory>

#include "app/program/LogWriter.h"
#include "app/program/Printable.h"

namespace dsmsg::app {

namespace {

QString nodeId; ///< of the one node of this program, set before the first line

const char* nameOf(QtMsgType type)
{
    switch (type) {
    case QtDebugMsg:
        return "debug";
    case QtInfoMsg:
        return "info";
    case QtWarningMsg:
        return "warning";
    case QtCriticalMsg:
        return "error";
    case QtFatalMsg:
        break;
    }
    return "fatal";
}

QString now()
{
    return QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs);
}

QByteArray textLine(QtMsgType type, const char* category, const QString& text)
{
    return QStringLiteral("%1 %2 %3: %4\n")
        .arg(now(), QLatin1String(nameOf(type)), QLatin1String(category), printable(text))
        .toUtf8();
}

QByteArray jsonLine(QtMsgType type, const char* category, const QString& text)
{
    const QJsonObject object{{QStringLiteral("time"), now()},
                             {QStringLiteral("level"), QLatin1String(nameOf(type))},
                             {QStringLiteral("node"), nodeId},
                             {QStringLiteral("category"), QLatin1String(category)},
                             {QStringLiteral("message"), text}};
    // JSON leaves U+0085 and U+2028 as they are, at which some readers split lines. Their escapes are JSON's.
    return printable(QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact))).toUtf8() + '\n';
}

using Format = QByteArray (*)(QtMsgType type, const char* category, const QString& text);

template <Format format>
void take(QtMsgType type, const QMessageLogContext& context, const QString& text)
{
    standardLog().write(format(type, context.category, text));
    if (type == QtFatalMsg) // Qt aborts next
        standardLog().flush(lastWordsMax);
}

template <Format format>
void install()
{
    standardLog().setNotice([](std::uint64_t lines) {
        return format(
            QtWarningMsg, "dsmsg.node",
            QStringLiteral("%1 lines of the log are missing here: its reader was too slow.").arg(lines));
    });
    qInstallMessageHandler(take<format>);
}

} // namespace

void installLogging(const std::string& level, LogFormat format, const std::string& node)
{
    nodeId = QString::fromStdString(node);
    format == LogFormat::Json ? install<jsonLine>() : install<textLine>();
    QString rules = QStringLiteral("qt.*.info=false\nqt.*.debug=false\n");
    const bool debug = level == "debug";
    const bool info = debug || level == "info";
    const bool warning = info || level == "warning";
    const auto rule = [&rules](const char* type, bool on) {
        rules += QStringLiteral("dsmsg.*.%1=%2\n")
                     .arg(QLatin1String(type), on ? QStringLiteral("true") : QStringLiteral("false"));
    };
    rule("debug", debug);
    rule("info", info);
    rule("warning", warning);
    QLoggingCategory::setFilterRules(rules);
}

} // namespace dsmsg::app
