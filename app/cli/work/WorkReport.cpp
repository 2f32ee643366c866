// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/work/WorkReport.h"

#include <unistd.h>

#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/Console.h"

namespace dsmsg::cli {

using Do = client::QueueResult::Do;
using State = client::QueueOutcome::State;

namespace {

/// The value of the field `state`.
QString stateOf(const WorkReport::Line& line, const client::QueueOutcome& outcome)
{
    switch (outcome.state) {
    case State::Done:
        return QStringLiteral("done");
    case State::Waiting:
        return line.asked == Do::Return ? QStringLiteral("returned") : QStringLiteral("waiting");
    case State::Dead:
        return QStringLiteral("dead");
    case State::Lost:
        return QStringLiteral("lost");
    case State::Cancelled:
        return QStringLiteral("cancelled");
    }
    return {};
}

QString whyOf(const WorkReport::Line& line, const client::QueueOutcome& outcome)
{
    if (!outcome.reason.isEmpty())
        return outcome.reason;
    if (line.end.problem.isEmpty())
        return {};
    const QString what = QStringLiteral("the command ") + line.end.problem;
    return line.end.lastError.isEmpty() ? what : what + QLatin1String(": ") + line.end.lastError;
}

QByteArray json(const WorkReport::Line& line, const client::QueueOutcome& outcome)
{
    QJsonObject object{{QStringLiteral("seq"), qint64(line.message.seq)},
                       {QStringLiteral("msg_id"), line.message.msgId},
                       {QStringLiteral("attempt"), qint64(line.attempt)},
                       {QStringLiteral("state"), stateOf(line, outcome)},
                       {QStringLiteral("seconds"), double(line.elapsed.count()) / 1000}};
    if (!line.message.idSpace.isEmpty())
        object.insert(QStringLiteral("id_space"), line.message.idSpace);
    if (line.end.kind == UserCommand::End::Kind::Exited)
        object.insert(QStringLiteral("exit_code"), line.end.code);
    if (const QString why = whyOf(line, outcome); !why.isEmpty())
        object.insert(QStringLiteral("reason"), why);
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

QString words(const WorkReport::Line& line, const client::QueueOutcome& outcome)
{
    const QString why = printable(whyOf(line, outcome));
    switch (outcome.state) {
    case State::Done:
        return QStringLiteral("done in %1 s").arg(double(line.elapsed.count()) / 1000, 0, 'f', 2);
    case State::Waiting:
        return line.asked == Do::Return ? QStringLiteral("given back")
                                        : QStringLiteral("%1; it is tried again").arg(why);
    case State::Dead:
        return QStringLiteral("%1; it is dead after %2").arg(why, attemptsInWords(line.attempt));
    case State::Cancelled:
        return QStringLiteral("cancelled");
    case State::Lost:
        return line.unanswered
                   ? QStringLiteral("the result is not confirmed, so the job may run again: %1").arg(why)
                   : QStringLiteral("the result came too late and does not count: %1").arg(why);
    }
    return {};
}

} // namespace

WorkReport::WorkReport(bool json)
    : json_(json)
    , toPerson_(isTerminal(STDERR_FILENO))
{
    clock_.start();
}

void WorkReport::show(const Line& line, const client::QueueOutcome& outcome)
{
    quint64& count = line.unanswered                     ? unanswered_
                     : outcome.state == State::Done      ? done_
                     : outcome.state == State::Dead      ? dead_
                     : outcome.state == State::Lost      ? lost_
                     : outcome.state == State::Cancelled ? cancelled_
                     : line.asked == Do::Return          ? returned_
                                                         : again_;
    ++count;
    if (json_)
        print(json(line, outcome));
    else if (toPerson_ || outcome.state != State::Done)
        complain(QStringLiteral("seq %1: %2").arg(line.message.seq).arg(words(line, outcome)));
}

void WorkReport::finish() const
{
    QString text = grouped(done_) + QLatin1String(" done");
    const auto add = [&text](quint64 count, const char* what) {
        if (count > 0)
            text += QLatin1String(", ") + grouped(count) + QLatin1String(what);
    };
    add(again_, " failed and tried again");
    add(dead_, " dead");
    add(returned_, " given back");
    add(cancelled_, " cancelled");
    add(lost_, " too late");
    add(unanswered_, " not confirmed");
    complain(text + QStringLiteral(" in %1 s").arg(double(clock_.elapsed()) / 1000, 0, 'f', 1));
}

} // namespace dsmsg::cli
