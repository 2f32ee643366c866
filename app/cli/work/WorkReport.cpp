// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/work/WorkReport.h"

#include <unistd.h>

#include <QJsonObject>

#include "app/cli/calls/Members.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

using Do = client::QueueResult::Do;
using State = client::QueueOutcome::State;

namespace {

/// The value of the field `state`.
QString stateOf(const WorkReport::Line& line, const client::QueueOutcome& outcome)
{
    switch (outcome.state) {
    case State::Done:
        return u"done"_s;
    case State::Waiting:
        return line.asked == Do::Return ? u"returned"_s : u"waiting"_s;
    case State::Dead:
        return u"dead"_s;
    case State::Lost:
        return u"lost"_s;
    case State::Cancelled:
        return u"cancelled"_s;
    }
    return {};
}

QString whyOf(const WorkReport::Line& line, const client::QueueOutcome& outcome)
{
    if (!outcome.reason.isEmpty())
        return outcome.reason;
    if (line.end.problem.isEmpty())
        return {};
    const QString what = u"the command "_s + line.end.problem;
    return line.end.lastError.isEmpty() ? what : what + ": "_L1 + line.end.lastError;
}

QByteArray json(const WorkReport::Line& line, const client::QueueOutcome& outcome)
{
    QJsonObject object = objectWith({{"seq", qint64(line.message.seq)},
                                     {"msg_id", line.message.msgId},
                                     {"attempt", qint64(line.attempt)},
                                     {"state", stateOf(line, outcome)},
                                     {"seconds", double(line.elapsed.count()) / 1000}});
    if (!line.message.idSpace.isEmpty())
        put(object, "id_space", line.message.idSpace);
    if (line.end.kind == UserCommand::End::Kind::Exited)
        put(object, "exit_code", line.end.code);
    if (const QString why = whyOf(line, outcome); !why.isEmpty())
        put(object, "reason", why);
    return compact(object);
}

QString words(const WorkReport::Line& line, const client::QueueOutcome& outcome)
{
    const QString why = printable(whyOf(line, outcome));
    switch (outcome.state) {
    case State::Done:
        return filled("done in %1 s", QString::number(double(line.elapsed.count()) / 1000, 'f', 2));
    case State::Waiting:
        return line.asked == Do::Return ? u"given back"_s : filled("%1; it is tried again", why);
    case State::Dead:
        return filled("%1; it is dead after %2", why, attemptsInWords(line.attempt));
    case State::Cancelled:
        return u"cancelled"_s;
    case State::Lost:
        return line.unanswered ? filled("the result is not confirmed, so the job may run again: %1", why)
                               : filled("the result came too late and does not count: %1", why);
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
        complain(filled("seq %1: %2", line.message.seq, words(line, outcome)));
}

void WorkReport::finish() const
{
    QString text = grouped(done_) + " done"_L1;
    const auto add = [&text](quint64 count, const char* what) {
        if (count > 0)
            text += ", "_L1 + grouped(count) + QLatin1String(what);
    };
    add(again_, " failed and tried again");
    add(dead_, " dead");
    add(returned_, " given back");
    add(cancelled_, " cancelled");
    add(lost_, " too late");
    add(unanswered_, " not confirmed");
    complain(text + filled(" in %1 s", QString::number(double(clock_.elapsed()) / 1000, 'f', 1)));
}

} // namespace dsmsg::cli
