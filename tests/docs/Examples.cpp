// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/docs/Examples.h"

#include <QProcess>
#include <QRegularExpression>

#include "tests/support/Paths.h"
#include "tests/support/Timeout.h"

namespace dsmsg::test {

namespace {

/// Whether the next line belongs to the command: after a backslash, or within a here-document.
bool goesOn(const QString& command)
{
    return command.endsWith(u'\\') || (command.contains(u"<<'END'") && !command.endsWith(u"\nEND"));
}

} // namespace

std::vector<Example> readExamples(const QString& document)
{
    std::vector<Example> examples;
    bool inSession = false;
    int number = 0;
    for (const QString& line : document.split(QLatin1Char('\n'))) {
        ++number;
        if (line.startsWith(QStringLiteral("```")))
            inSession = !inSession && line == QStringLiteral("```console");
        else if (inSession && line.startsWith(QStringLiteral("$ ")))
            examples.push_back({number, line.mid(2), {}});
        else if (inSession && !examples.empty() && goesOn(examples.back().command))
            examples.back().command += QLatin1Char('\n') + line;
        else if (inSession && !examples.empty())
            examples.back().output << line;
    }
    return examples;
}

bool isAsPromised(const QStringList& promised, const QString& actual)
{
    const QString anything = QString(QChar(0x2026));
    QStringList patterns;
    for (const QString& line : promised) {
        if (line == anything) {
            patterns << QStringLiteral("(?:.*\\n)*?");
            continue;
        }
        QStringList parts;
        for (const QString& part : line.split(anything))
            parts << QRegularExpression::escape(part);
        patterns << parts.join(QStringLiteral(".*")) + QStringLiteral("\\n");
    }
    QString text = actual;
    text.remove(QLatin1Char('\r'));
    if (!text.isEmpty() && !text.endsWith(QLatin1Char('\n')))
        text += QLatin1Char('\n');
    return QRegularExpression(QRegularExpression::anchoredPattern(patterns.join(QString())))
        .match(text)
        .hasMatch();
}

QString shellOutput(const QString& command)
{
    QProcess shell;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("no_proxy"), QStringLiteral("*"));
    environment.insert(QStringLiteral("PATH"),
                       buildPath("bin") + u':' + environment.value(QStringLiteral("PATH")));
    shell.setProcessEnvironment(environment);
    shell.start(QStringLiteral("bash"), {QStringLiteral("-c"), command});
    return shell.waitForFinished(patienceMs) ? QString::fromUtf8(shell.readAllStandardOutput())
                                             : QStringLiteral("no answer");
}

} // namespace dsmsg::test
