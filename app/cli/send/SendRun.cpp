// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/SendRun.h"

#include <algorithm>
#include <array>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/send/Receipt.h"

namespace dsmsg::cli {

using client::SendOutcome;
using client::SendResult;

namespace {

/// Of two codes the one that asks for more care.
ExitCode graver(ExitCode a, ExitCode b)
{
    constexpr std::array order{ExitCode::Ok, ExitCode::BelowQuorum, ExitCode::Refused, ExitCode::Unreachable,
                               ExitCode::Undecided};
    return *std::max(std::ranges::find(order, a), std::ranges::find(order, b));
}

QString perSecond(quint64 count, qint64 elapsedMs)
{
    return grouped(count * 1000 / quint64(std::max<qint64>(elapsedMs, 1))) + "/s"_L1;
}

} // namespace

SendRun::SendRun(client::Client& client, Drafts& drafts, Settings settings, Done done)
    : client_(client)
    , drafts_(drafts)
    , settings_(settings)
    , done_(std::move(done))
{
    setUp({settings.window, settings.together});
    connect(&drafts_, &Drafts::ready, this, &SendRun::feed);
    connect(&progressTimer_, &QTimer::timeout, this, &SendRun::showProgress);
    connect(&clockPatience_, &QTimer::timeout, this, [this] {
        clockPatience_.stop();
        feed();
    });
}

void SendRun::setUp(load::Window window)
{
    // The sender would split a graph by its size, so it gets and counts those messages without their content.
    const auto transport = [this](QList<client::Draft> drafts, auto receiver) {
        client_.sendBatch(graph_.isEmpty() ? std::move(drafts) : graph_, std::move(receiver));
    };
    sender_.emplace(window, transport, std::bind_front(&SendRun::next, this), [this] { finishIfDone(); });
}

void SendRun::start()
{
    clock_.start();
    if (settings_.many)
        progressTimer_.start(Milliseconds(250));
    if (!settings_.ownClock)
        return feed();
    clockPatience_.start(clockPatience);
    client_.measureClock([this](const std::optional<client::ClockOffset>&) {
        if (clockPatience_.isActive())
            clockPatience_.start(Milliseconds(0));
    });
}

void SendRun::interrupt()
{
    reading_ = false;
    interrupted_ = true;
    progress_.clear();
    if (sender_->counts().inFlight > 0)
        complain(filled("interrupted; waiting for %1 answers; interrupt again to exit immediately",
                        sender_->counts().inFlight));
    finishIfDone();
}

void SendRun::feed()
{
    const auto graph = clockPatience_.isActive() || !reading_ ? std::nullopt : drafts_.takeGraph();
    if (!graph)
        return;
    if (!graph->isEmpty()) {
        graph_ = *graph;
        setUp({1, int(graph_.size())});
    }
    sender_->fill();
}

std::optional<load::Sender::Message> SendRun::next()
{
    while (reading_) {
        client::Draft draft;
        switch (drafts_.next(draft)) {
        case Drafts::Next::Later:
            return std::nullopt;
        case Drafts::Next::Draft: {
            auto receiver = std::bind_front(&SendRun::settled, this, drafts_.taken(), draft.recipient);
            return load::Sender::Message{std::move(draft), std::move(receiver)};
        }
        case Drafts::Next::Bad:
            ++malformed_;
            failed(drafts_.taken(), filled("not sent: %1", printable(drafts_.problem())), ExitCode::Refused);
            continue;
        case Drafts::Next::Failed:
            failed(drafts_.taken() + 1, drafts_.problem(), ExitCode::Refused);
            [[fallthrough]];
        case Drafts::Next::End:
            reading_ = false;
        }
    }
    return std::nullopt;
}

void SendRun::settled(quint64 number, const QString& recipient, const SendResult& result)
{
    if (settings_.json) {
        progress_.clear();
        const QByteArray json = resultJson(result);
        print(settings_.many ? "{\"line\":" + QByteArray::number(number) + ',' + json.mid(1) : json);
    } else if (result.outcome == SendOutcome::Acknowledged && !settings_.many) {
        print(receiptInWords(result, recipient));
    }
    const ExitCode code = exitCodeOf(result);
    const bool isUnsettled = code == ExitCode::Unreachable || code == ExitCode::Undecided || result.noAccess;
    // The messages of one request fail for the same reason, so only the first is reported.
    if (graph_.isEmpty() ? isUnsettled && settings_.together > 1 && !unsettled_.empty()
                         : code_ != ExitCode::Ok)
        code_ = graver(code_, code);
    else if (code != ExitCode::Ok)
        failed(number, failureInWords(result, recipient), code);
    if (isUnsettled) {
        unsettled_.insert(number);
        reading_ = false;
    }
}

void SendRun::failed(quint64 number, const QString& words, ExitCode code)
{
    code_ = graver(code_, code);
    progress_.clear();
    complain(!graph_.isEmpty() ? "the graph: "_L1 + words
             : settings_.many  ? drafts_.nameOf(number) + ": "_L1 + words
                               : words);
}

void SendRun::showProgress()
{
    const QString rest =
        filled("%1 acknowledged, %2", grouped(acknowledged()), perSecond(acknowledged(), clock_.elapsed()));
    if (drafts_.total() > 0)
        progress_.showShare(quint64(drafts_.done()), quint64(drafts_.total()), rest);
    else
        progress_.show(rest);
}

void SendRun::finishIfDone()
{
    if (reading_ || sender_->counts().inFlight > 0 || !done_)
        return;
    progressTimer_.stop();
    progress_.clear();
    if (settings_.many)
        summarise();
    else if (interrupted_ && acknowledged() == 0)
        complain(u"interrupted before anything was sent"_s);
    const bool complete = !interrupted_ || (!settings_.many && acknowledged() > 0);
    std::exchange(done_, {})(complete || code_ != ExitCode::Ok ? code_ : ExitCode::Interrupted);
}

void SendRun::summarise()
{
    const load::Counts& counts = sender_->counts();
    QString words = grouped(acknowledged()) + " acknowledged"_L1;
    if (counts.duplicates > 0)
        words +=
            filled(" (%1 stored before under their ids%2)", grouped(counts.duplicates),
                   counts.differing > 0 ? filled(", %1 of them with other content", grouped(counts.differing))
                                        : QString());
    const auto add = [&words](quint64 count, const char* what) {
        if (count > 0)
            words += ", "_L1 + grouped(count) + QLatin1String(what);
    };
    add(counts.belowQuorum, " on fewer nodes than asked for");
    add(counts.refused + malformed_, " refused");
    add(counts.notStored - counts.refused, " not stored");
    add(counts.unknown, " undecided");
    words += filled(" in %1 s, %2", QString::number(double(clock_.elapsed()) / 1000.0, 'f', 1),
                    perSecond(acknowledged(), clock_.elapsed()));
    if (settings_.json)
        complain(words);
    else
        print(words);
    if (!interrupted_ && unsettled_.empty())
        return;
    const quint64 first = unsettled_.empty() ? drafts_.taken() + 1 : *unsettled_.begin();
    complain(filled("continue from %1; a message that is sent again with the same id is stored once",
                    drafts_.nameOf(first)));
}

} // namespace dsmsg::cli

#include "moc_SendRun.cpp"
