// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg soak`: loads a cluster while somebody breaks it, then proves from every node that it kept its
// promises. It breaks nothing itself, so it can run against any cluster. `./run.sh --demo` is this with a
// hand that kills nodes.
#include <unistd.h>

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonObject>
#include <QTimer>

#include "app/cli/Commands.h"
#include "app/cli/arguments/CommandLine.h"
#include "app/cli/calls/Members.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/soak/LeaderWatch.h"
#include "app/soak/Load.h"
#include "app/soak/Verifier.h"

namespace dsmsg::cli {

namespace soakParts {

constexpr Milliseconds patience{25000}; // until everything is delivered, too
constexpr Milliseconds reportEvery{2000};
constexpr quint64 maxMessages = 2'000'000; ///< every id is remembered until the end

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "soak", "[OPTIONS]",
        "Sends messages at a steady rate from many senders at once and retries each until it is acknowledged.\n"
        "Then it reads all messages from every node and gives a verdict: acknowledged, lost, duplicated, gaps,\n"
        "nodes equal. Kill and restart nodes while it sends. Name all nodes in --node. The exit code is 0 when\n"
        "the verdict is clean, 1 when it is not, 3 when the cluster had no leader at the start.\n\n"
        "The messages go to dsmsg.soak, and the cluster removes them after a day.",
        "  dsmsg soak --seconds 60 --rate 1000\n"
        "  dsmsg soak --node 10.0.0.1:8000,10.0.0.2:8000,10.0.0.3:8000 --json"};
    static constexpr CommandLine::Option options[] = {
        {"seconds", "DURATION", "how long to send (30)"},
        {"rate", "N", "messages per second (200)"},
        {"senders", "N", "maximum sends in flight (48)"},
    };
    return CommandLine(page, {options});
}

/// One run of the command.
class Soak : public QObject
{
public:
    Soak(client::Client::Options options, const soak::Load::Settings& settings, bool asJson)
        : options_(std::move(options))
        , watch_(options_)
        , load_(settings)
        , asJson_(asJson)
    {
        watch_.onChange = [this](const LeaderWatch::Change& change) {
            say(filled("%1 leads in term %2, %3 ms after %4 was last seen leading", printable(change.to),
                       change.term, change.without.count(), printable(change.from)));
        };
        connect(&report_, &QTimer::timeout, this, &Soak::reportProgress);
    }

    /// Begins once every node said how many messages it has.
    void start()
    {
        missing_ = options_.endpoints.size();
        client_ = std::make_unique<client::Client>(options_);
        for (const QUrl& url : std::as_const(options_.endpoints)) {
            client_->status(url, [this](const Result<client::NodeStatus>& status) {
                if (status) {
                    before_ = std::max(before_, status->committedSeq);
                    hasLeader_ |= !status->leaderId.isEmpty();
                } else {
                    complain(printable(QString::fromStdString(status.error().text)));
                    code_ = exitCodeOf(status.error());
                }
                if (--missing_ == 0)
                    run();
            });
        }
    }

private:
    void run()
    {
        if (!hasLeader_) {
            complain(u"soak: no node knows a leader; nothing was sent"_s);
            QCoreApplication::exit(code_);
            return;
        }
        watch_.start();
        clock_.start();
        report_.start(reportEvery);
        load_.start([this] { verify(); });
    }

    void reportProgress()
    {
        say(u"%1 s  %2 acknowledged, %3 in flight"_s.arg(double(clock_.elapsed()) / 1000, 4, 'f', 0)
                .arg(grouped(load_.acknowledged()), 7)
                .arg(load_.underWay()));
    }

    void verify()
    {
        report_.stop();
        watch_.stop();
        reportProgress();
        say(u"Reading every node back ..."_s);
        verifier_ = std::make_unique<soak::Verifier>(options_, load_.sent(), before_);
        verifier_->start(patience, [this](const soak::Verifier::Verdict& verdict) { conclude(verdict); });
    }

    void conclude(const soak::Verifier::Verdict& verdict)
    {
        const bool clean = verdict.clean() && load_.acknowledged() > 0;
        if (asJson_)
            print(json(verdict, clean));
        else
            printVerdict(verdict, clean);
        QCoreApplication::exit(clean ? ExitCode::Ok : ExitCode::Refused);
    }

    void printVerdict(const soak::Verifier::Verdict& verdict, bool clean) const
    {
        for (const QString& problem : verdict.problems)
            print(styled(printable(problem), Style::Bad));
        print(filled("%1 nodes read: %2 messages each, %3 gaps, %4", verdict.nodes, grouped(verdict.messages),
                     verdict.gaps, verdict.equal ? u"equal, hash "_s + verdict.hash : u"NOT equal"_s));
        print(filled("Longest time without an acknowledgement: %1 ms", load_.longestSilence().count()));
        if (load_.undecided() + load_.rejected() > 0)
            print(filled("Given up on: %1 not stored, %2 undecided; the last because: %3", load_.rejected(),
                         load_.undecided(), printable(load_.lastReason())));
        QString summary = filled("%1 acknowledged, %2 lost, %3 duplicated", grouped(load_.acknowledged()),
                                 verdict.lost + verdict.lostBeforeMajority, verdict.duplicated);
        if (!watch_.changes().empty())
            summary += filled(", new leader after %1 ms", watch_.slowest().count()) +
                       (watch_.changes().size() > 1 ? u" at most"_s : QString());
        print(styled((clean ? u"Verdict: "_s : u"Verdict: NOT CLEAN: "_s) + summary,
                     clean ? Style::Good : Style::Bad));
    }

    QByteArray json(const soak::Verifier::Verdict& verdict, bool clean) const
    {
        QJsonArray changes;
        for (const LeaderWatch::Change& change : watch_.changes())
            changes.append(objectWith({{"from", change.from},
                                       {"to", change.to},
                                       {"term", double(change.term)},
                                       {"without_leader_ms", double(change.without.count())}}));
        const QJsonObject object = objectWith({{"clean", clean},
                                               {"acknowledged", double(load_.acknowledged())},
                                               {"rejected", double(load_.rejected())},
                                               {"undecided", double(load_.undecided())},
                                               {"lost", double(verdict.lost + verdict.lostBeforeMajority)},
                                               {"duplicated", double(verdict.duplicated)},
                                               {"gaps", double(verdict.gaps)},
                                               {"equal", verdict.equal},
                                               {"hash", verdict.hash},
                                               {"longest_silence_ms", double(load_.longestSilence().count())},
                                               {"leader_changes", changes},
                                               {"problems", QJsonArray::fromStringList(verdict.problems)}});
        return compact(object);
    }

    void say(const QString& line) const
    {
        // A stalled reader of the progress lines must not block the load.
        if (!asJson_ && takesOutput(STDOUT_FILENO))
            print(line);
    }

    client::Client::Options options_;
    LeaderWatch watch_;
    soak::Load load_;
    bool asJson_;
    std::unique_ptr<client::Client> client_;
    std::unique_ptr<soak::Verifier> verifier_;
    QTimer report_;
    QElapsedTimer clock_;
    qsizetype missing_ = 0;
    quint64 before_ = 0;
    bool hasLeader_ = false;
    ExitCode code_ = ExitCode::Unreachable; ///< for a run that finds no leader
};

int run(const CommandLine& line)
{
    const auto duration = line.seconds("seconds", Milliseconds(30000));
    const auto rate = line.number("rate", 200, 1, 100000);
    const auto senders = line.number("senders", 48, 1, 1024);
    auto options = line.clientOptions();
    if (!duration || !rate || !senders || !options)
        return ExitCode::Usage;
    if (quint64(duration->count()) * *rate / 1000 > maxMessages)
        return line.wrongUsage(filled("more than %1 messages in all", grouped(maxMessages)));
    // A node that is frozen, not dead, costs each send under way this much before it asks another.
    options->limits.attempt = std::min(options->limits.attempt, Milliseconds(2000));

    const soak::Load::Settings settings{
        .client = *options, .perSecond = *rate, .senders = *senders, .duration = *duration};
    Soak soak(*options, settings, line.isSet("json"));
    soak.start();
    return QCoreApplication::exec();
}

} // namespace soakParts

const Command soakCommand{"soak", "send load, then check on every node that nothing was lost or duplicated",
                          soakParts::commandLine, soakParts::run};

} // namespace dsmsg::cli
