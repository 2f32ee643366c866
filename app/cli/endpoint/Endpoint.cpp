// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg endpoint`: administers the addresses to which events are delivered as webhooks.
#include <QDeadlineTimer>
#include <QThread>

#include "app/cli/Commands.h"
#include "app/cli/arguments/ListOptions.h"
#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/endpoint/EndpointOptions.h"
#include "app/cli/endpoint/EndpointText.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/JsonTable.h"
#include "app/cli/output/Texts.h"
#include "app/cli/queue/QueueText.h"
#include "app/cli/words/Names.h"
#include "core/client/EndpointAdmin.h"

namespace dsmsg::cli {

namespace endpointParts {

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "endpoint", "ACTION [OPTIONS]",
        "  create NAME --url URL --filter FILTER   deliver the messages that match as webhooks; prints the secret\n"
        "  list [PREFIX]                           show the endpoints, or those whose names begin with PREFIX\n"
        "  show NAME                               show its state, counts and settings\n"
        "  set NAME OPTION...                      change the given settings\n"
        "  remove NAME                             remove it, and discard its waiting events\n"
        "  pause NAME, resume NAME                 events wait during a pause; resume also enables a disabled endpoint\n"
        "  rotate NAME                             give it a new secret; both secrets sign during --overlap\n"
        "  secret NAME                             print its secret\n"
        "  test NAME [JSON]                        send a test event, and show the receiver's answer\n"
        "  attempts NAME [ID]                      show the last attempts, or those of one event\n"
        "  replay NAME ID|--failed|--since TIME    send events again\n\n"
        "A dsmsg-bridge with to = \"endpoints\" delivers the events of all endpoints. With set, --filter and --header\n"
        "replace all earlier values, and --header '{}' removes the headers.\n\n"
        "Exit codes: 0 done; 1 refused, or the test has failed; 2 wrong usage; 3 no answer in time.",
        "  dsmsg endpoint create shop --url https://shop.example/hooks --filter 'orders/+/paid'\n"
        "  dsmsg endpoint test shop\n"
        "  dsmsg endpoint attempts shop --failed\n"
        "  dsmsg endpoint replay shop --since 2h",
        "create list show set remove pause resume rotate secret test attempts replay"};
    return CommandLine(page, {endpointOptions});
}

/// Each action returns its exit code.
class Actions
{
public:
    Actions(const CommandLine& line, client::Client& client, QJsonObject body)
        : line_(line)
        , words_(line.positional())
        , name_(printable(words_.value(1)))
        , body_(std::move(body))
        , client_(client)
        , endpoint_(client, words_.value(1))
    {
    }

    int create()
    {
        if (!line_.isSet("url") || !line_.isSet("filter"))
            return line_.wrongUsage(u"create needs --url URL and --filter FILTER"_s);
        endpoint_.create(body_, receiver_);
        return await() ? tellSecret(filled("the endpoint %1 is created", name_)) : exitCode_;
    }

    int list()
    {
        QJsonArray all;
        do {
            client::EndpointAdmin::list(client_, words_.value(1), textAt(answer_, "next"), receiver_);
            if (!await())
                return exitCode_;
            for (const auto& one : arrayAt(answer_, "endpoints"))
                all.append(one);
        } while (hasMore());
        return tellEach(all, all.isEmpty() ? u"no endpoints"_s : endpointTable(all));
    }

    int show()
    {
        endpoint_.status(receiver_);
        return await() ? tell(endpointInWords(answer_)) : exitCode_;
    }

    int change()
    {
        if (body_.isEmpty())
            return line_.wrongUsage(u"say what to change, such as --url URL"_s);
        endpoint_.configure(body_, receiver_);
        return await() ? tell(endpointInWords(answer_)) : exitCode_;
    }

    int remove()
    {
        const auto ended = withoutConsent(line_, [this]() -> Result<Impact> {
            const auto status = lookAhead(line_, "/endpoints/"_L1 + encoded(words_.value(1)));
            if (!status)
                return status.error();
            return impactOnJobs(
                filled("removes the endpoint %1: its waiting events will never be delivered", name_),
                *status);
        });
        if (ended)
            return *ended;
        endpoint_.remove(receiver_);
        return await() ? tell(filled("the endpoint %1 is removed", name_)) : exitCode_;
    }

    int pauseOrResume()
    {
        const bool pauses = words_.first() == u"pause";
        put(body_, "paused", pauses);
        endpoint_.configure(body_, receiver_);
        return await() ? tell(filled(pauses ? "the endpoint %1 is paused; its events wait"
                                            : "the endpoint %1 is resumed",
                                     name_))
                       : exitCode_;
    }

    int rotate()
    {
        endpoint_.rotate(body_, receiver_);
        if (!await())
            return exitCode_;
        const QString end = timeCell(answer_, "overlap_ends");
        return tellSecret(filled(end.isEmpty() ? "%1 has a new secret; the previous one signs no more"
                                               : "%1 has a new secret; the previous one signs too until %2",
                                 name_, end));
    }

    int secret()
    {
        endpoint_.secret(receiver_);
        return await() ? tell(printable(textAt(answer_, "secret"))) : exitCode_;
    }

    int test()
    {
        const auto wait = line_.seconds("wait", std::chrono::seconds(5));
        if (!wait)
            return ExitCode::Usage;
        endpoint_.test(words_.value(2).toUtf8(), receiver_);
        if (!await())
            return exitCode_;
        const auto seq = quint64(integerAt(answer_, "seq"));
        for (const QDeadlineTimer end(wait->count()); !end.hasExpired();) {
            QThread::msleep(100);
            endpoint_.attemptsOf(seq, receiver_);
            if (!await())
                return exitCode_;
            answer_ = arrayAt(answer_, "attempts").at(0).toObject();
            const QString state = textAt(answer_, "state");
            if (state == u"done" || state == u"cancelled") { // a test that fails is cancelled
                tell(attemptInWords(answer_));
                return state == u"done" ? ExitCode::Ok : ExitCode::Refused;
            }
        }
        return explainSilence(seq);
    }

    int attempts()
    {
        const auto limit = line_.number("limit", 50, 1, 1000);
        if (!limit)
            return ExitCode::Usage;
        if (selections(line_.isSet("failed") || line_.isSet("limit") || line_.isSet("after")) > 1)
            return line_.wrongUsage(u"an ID or --seq shows all attempts of one event; give it alone"_s);
        if (line_.isSet("seq"))
            endpoint_.attemptsOf(quint64(integerAt(body_, "seq")), receiver_);
        else if (words_.size() > 2)
            endpoint_.attemptsOf(words_.at(2), receiver_);
        else
            endpoint_.attempts({line_.isSet("failed"), line_.text("after"), quint32(*limit)}, receiver_);
        if (!await())
            return exitCode_;
        const QJsonArray page = arrayAt(answer_, "attempts");
        tellEach(page, page.isEmpty() ? u"no attempts"_s : attemptTable(page));
        if (page.isEmpty() && line_.isSet("failed"))
            complain(filled("only the last 1000 attempts are searched. All dead events: dsmsg queue show "
                            "'$endpoint/%1' --dead",
                            name_));
        if (hasMore())
            tellNextPage("--after "_L1 + textAt(answer_, "next"));
        return ExitCode::Ok;
    }

    int replay()
    {
        if (line_.isSet("until") && !line_.isSet("since"))
            return line_.wrongUsage(u"--until needs --since"_s);
        if (selections(line_.isSet("failed") || line_.isSet("since")) != 1)
            return line_.wrongUsage(
                u"name one event by its ID or --seq, or else several by --failed or --since"_s);
        if (words_.size() > 2)
            put(body_, "id", words_.at(2));
        endpoint_.replay(body_, receiver_);
        if (!await())
            return exitCode_;
        const qint64 count = integerAt(answer_, "replayed");
        return tell(
            filled(count == 1 ? "%1 event will be sent again" : "%1 events will be sent again", count));
    }

private:
    /// Runs the event loop until `receiver_` gets its answer. Complains and returns false on a failure.
    bool await()
    {
        exitCode_ = QCoreApplication::exec();
        if (const QString warning = textAt(answer_, "warning"); !warning.isEmpty())
            complain(printable(warning));
        return exitCode_ == ExitCode::Ok;
    }

    bool hasMore() const { return !textAt(answer_, "next").isEmpty(); }
    /// In how many ways the command line selects events.
    int selections(bool ofSeveral) const
    {
        return int(words_.size() > 2) + int(line_.isSet("seq")) + int(ofSeveral);
    }

    int tell(const QString& words) const { return tellEach(QJsonArray() << answer_, words); }

    int tellEach(const QJsonArray& objects, const QString& words) const
    {
        line_.isSet("json") ? printObjects(objects) : printShortened(words);
        return ExitCode::Ok;
    }

    /// Prints a generated secret alone on stdout, so that a script can capture it.
    int tellSecret(const QString& news) const
    {
        if (line_.isSet("json") || line_.isSet("secret-file"))
            return tell(news);
        complain(filled("%1. Its receiver checks signatures with this secret:", news));
        return tell(printable(textAt(answer_, "secret")));
    }

    int explainSilence(quint64 seq)
    {
        endpoint_.status(receiver_);
        if (!await())
            return exitCode_;
        complain(
            integerAt(answer_, "leased") > 0
                ? u"the receiver has not answered yet"_s
                : u"no deliverer has taken the test event. If none runs, start a dsmsg-bridge with to = \"endpoints\""_s);
        complain(filled("to see the answer later: dsmsg endpoint attempts %1 --seq %2", name_, seq));
        return ExitCode::Unreachable;
    }

    const CommandLine& line_;
    const QStringList words_;
    const QString name_; ///< printable
    QJsonObject body_;
    client::Client& client_;
    client::EndpointAdmin endpoint_;
    QJsonObject answer_; ///< of the last call
    int exitCode_ = ExitCode::Ok;
    client::EndpointAdmin::Receiver receiver_ =
        showAndExit([this](const QJsonObject& answer) { answer_ = answer; });
};

struct ActionRow
{
    const char* name;
    int (Actions::*run)();
    int operandsMin = 1;
    int operandsMax = 1;
};
constexpr ActionRow actionRows[] = {
    {"create", &Actions::create},
    {"list", &Actions::list, 0},
    {"show", &Actions::show},
    {"set", &Actions::change},
    {"remove", &Actions::remove},
    {"pause", &Actions::pauseOrResume},
    {"resume", &Actions::pauseOrResume},
    {"rotate", &Actions::rotate},
    {"secret", &Actions::secret},
    {"test", &Actions::test, 1, 2},
    {"attempts", &Actions::attempts, 1, 2},
    {"replay", &Actions::replay, 1, 2},
};

int run(const CommandLine& line)
{
    const QStringList words = line.positional();
    const qsizetype operands = words.size() - 1;
    for (const ActionRow& row : actionRows) {
        if (operands < row.operandsMin || operands > row.operandsMax ||
            words.first() != QLatin1String(row.name))
            continue;
        if (row.operandsMin > 0 && words.at(1).isEmpty())
            return line.wrongUsage(u"the name of the endpoint is empty"_s);
        const auto options = line.clientOptions();
        const auto body = options ? readEndpointOptions(line) : std::nullopt;
        if (!body)
            return ExitCode::Usage;
        client::Client client(*options);
        const int code = (Actions(line, client, *body).*row.run)();
        const bool isNamed = row.operandsMin > 0 && row.run != &Actions::create;
        return isNamed ? withNearest(line, nouns::endpoint, words.at(1), code) : code;
    }
    return line.wrongAction();
}

} // namespace endpointParts

const Command endpointCommand{"endpoint", "manage outgoing webhooks: receivers, attempts, replays",
                              endpointParts::commandLine, endpointParts::run};

} // namespace dsmsg::cli
