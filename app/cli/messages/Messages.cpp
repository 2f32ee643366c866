// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg messages`: reads committed messages page by page, from whichever of the nodes answers.
#include <algorithm>
#include <utility>

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QJsonDocument>

#include "app/cli/Commands.h"
#include "app/cli/arguments/CommandLine.h"
#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/messages/GapReport.h"
#include "app/cli/messages/MessageRemoval.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/ReaderWatch.h"
#include "core/client/Route.h"

namespace dsmsg::cli {

namespace messagesParts {

constexpr quint32 pageSize = 500;
constexpr Milliseconds longPoll{30000}; ///< a request that waits; the nodes take up to 60 s

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "messages", "[ACTION] [OPTIONS]",
        "Prints committed messages in the order of their seq: seq, time, sender, recipient, payload. With\n"
        "--order delivery it prints them in the order in which they were sent, by cluster time. The first column and\n"
        "--after then use the delivery seq, and messages that have none yet are left out. With --json each message is one\n"
        "line, with its payload exactly as it was sent.\n\n"
        "The action remove deletes one message from all nodes. No other message gets its seq, and its id stays known. On\n"
        "a terminal dsmsg shows the message first and asks you to confirm. A script needs --yes if the message is an\n"
        "unfinished job, or has not been acknowledged.",
        "  dsmsg messages --limit 10\n"
        "  dsmsg messages --recipient alice --after 4711\n"
        "  dsmsg messages --order delivery --limit 10\n"
        "  dsmsg messages --sender bob --since yesterday --until today\n"
        "  dsmsg messages --id build-4711\n"
        "  dsmsg messages --all --json > everything.ndjson\n"
        "  dsmsg messages remove 4711"};
    static constexpr CommandLine::Option options[] = {
        {"after", "SEQ", "only messages after this one (0)"},
        {"order", "ORDER", "seq: as committed; delivery: as sent (seq)", "seq delivery"},
        {"before", "SEQ", "only messages before this one, the newest first"},
        {"since", "TIME", "only since this time: yesterday, 2h ago, 2026-11-23T10:00:00, seconds since 1970"},
        {"until", "TIME", "only before this time"},
        {"id", "ID", "only the message with this id"},
        {"id-space", "NAME", "the id space of ID; '' is the common space (the token's)"},
        {"limit", "N", "at most this many (50)"},
        {"all", "", "all messages, instead of --limit"},
        {"sender", "NAME", "only from this sender"},
        {"recipient", "NAME", "only to this recipient"},
        {"filter", "FILTER", "only to recipients that match: + stands for one level, # for the rest"},
        {"wait", "DURATION", "if there is no message yet, wait for one; exit code 3 if none arrives"},
        {"remove", "SEQ", "remove this message from all nodes, and print nothing else"},
        {"yes", "", "remove it without asking"},
        CommandLine::localOption,
    };
    return CommandLine(page, {options});
}

/// One run of the command.
class Reader : public QObject
{
public:
    Reader(client::Client& client, client::MessagesQuery query, bool asJson, quint64 limit, Milliseconds wait)
        : client_(client)
        , query_(std::move(query))
        , asJson_(asJson)
        , left_(limit)
        , wait_(wait)
        , goesOn_(query_.after.value_or(0) > 0)
    {
        waited_.start();
    }

    bool hasShown() const { return shown_; }

    void read()
    {
        query_.limit = quint32(std::clamp<quint64>(left_, 1, pageSize));
        const Milliseconds toWait = wait_ - Milliseconds(waited_.elapsed());
        const bool mayWait = !shown_ && !query_.before && toWait.count() > 0;
        query_.wait = mayWait ? std::min(toWait, longPoll) : Milliseconds(0);
        client_.messages(query_, [this](const Result<client::Page>& page) {
            if (left_ == 0)
                lookBeyond(page);
            else if (page)
                show(*page);
            else
                exitWith(page.error());
        });
    }

private:
    void show(const client::Page& page)
    {
        // A read from the first message asks only for the kept ones, so that gap is not reported.
        if (page.gap && goesOn_)
            gaps_.add(*page.gap);
        for (const client::Message& message : page.messages) {
            // A node answers as it pleases within the contract; more than asked for is not printed.
            if (left_ == 0)
                break;
            if (asJson_)
                print(messageJson(message));
            else
                print(messageInWords(message, query_.order));
            --left_;
            last_ = message.number(query_.order);
            shown_ = true;
        }
        const bool isLast = !query_.msgId.isEmpty(); // an id names one message
        if (!shown_ && !query_.msgId.isEmpty() && !query_.idSpace)
            return findOtherSpaces();
        if (!otherIds_.isEmpty())
            return readOtherId();
        if (!isLast && (moveOn(page) || mayStillWait()))
            read();
        else
            QCoreApplication::exit(shown_ || wait_.count() == 0 ? ExitCode::Ok : ExitCode::Unreachable);
    }

    /// Finds out whether --limit has cut the list. With a rare sender that could read all messages, so it is
    /// bounded.
    void lookBeyond(const Result<client::Page>& page)
    {
        const bool isEmpty = page && page->messages.isEmpty();
        if (isEmpty && !moveOn(*page))
            return QCoreApplication::exit(ExitCode::Ok);
        if (isEmpty && --looksLeft_ > 0)
            return read();
        complain(filled("there %1 more: continue with %2 %3, or print all with --all",
                        page && !isEmpty ? u"are"_s : u"may be"_s,
                        query_.before ? u"--before"_s : u"--after"_s, last_));
        QCoreApplication::exit(ExitCode::Ok);
    }

    void findOtherSpaces()
    {
        const auto find = client::Route("findMessages").request({}, u"id="_s + client::inUrl(query_.msgId));
        client_.request(find, client::Client::To::AnyNode, [this](const Result<QByteArray>& answer) {
            if (!answer) // release 1.0 lacks the route
                return findSpacesOfHooks();
            for (const auto& one : arrayAt(QJsonDocument::fromJson(*answer).object(), "messages"))
                otherIds_.append(client::inUrl(textAt(one.toObject(), "id_space")) + u'/' +
                                 textAt(one.toObject(), "msg_id"));
            otherIds_.isEmpty() ? QCoreApplication::exit(ExitCode::Ok) : readOtherId();
        });
    }

    /// Tries the id in the id space of each hook, because the source of a webhook shows ids without a space.
    /// Also accepts "@SPACE/ID", which the receiver of a webhook sees.
    void findSpacesOfHooks()
    {
        if (const QString id = QUrl::fromPercentEncoding(query_.msgId.toUtf8());
            id.startsWith(u'@') && !id.section(u'/', 1).isEmpty())
            otherIds_.append(id.mid(1));
        client::Call::Request hooks;
        hooks.path = u"/cluster/hooks"_s;
        client_.request(hooks, client::Client::To::AnyNode, [this](const Result<QByteArray>& answer) {
            for (const auto& hook :
                 arrayAt(QJsonDocument::fromJson(answer ? *answer : QByteArray()).object(), "hooks"))
                otherIds_.append(textAt(hook.toObject(), "id_space") + u'/' + query_.msgId);
            otherIds_.isEmpty() ? QCoreApplication::exit(ExitCode::Ok) : readOtherId();
        });
    }

    void readOtherId()
    {
        const QString id = otherIds_.takeFirst();
        query_.idSpace = QUrl::fromPercentEncoding(id.section(u'/', 0, 0).toUtf8());
        query_.msgId = id.section(u'/', 1);
        read();
    }

    bool mayStillWait() const { return !shown_ && !query_.before && Milliseconds(waited_.elapsed()) < wait_; }

    /// False: there is no further page.
    bool moveOn(const client::Page& page)
    {
        const auto last =
            page.messages.isEmpty() ? std::optional<quint64>() : page.messages.last().number(query_.order);
        if (query_.before) {
            const quint64 next = last.value_or(page.nextBefore.value_or(*query_.before));
            return next < std::exchange(query_.before, next);
        }
        const quint64 next = last.value_or(page.nextAfter.value_or(0));
        if (next <= query_.after.value_or(0))
            return false;
        query_.after = next;
        return true;
    }

    client::Client& client_;
    client::MessagesQuery query_;
    bool asJson_;
    quint64 left_;
    Milliseconds wait_;
    QElapsedTimer waited_;
    const bool goesOn_;
    GapReport gaps_;
    bool shown_ = false;
    quint64 last_ = 0; ///< the number of the last message that was shown
    int looksLeft_ = 3;
    QStringList otherIds_; ///< "SPACE/ID": what else an id may mean
};

int run(const CommandLine& line)
{
    if (line.isSet("all") && line.isSet("limit"))
        return line.wrongUsage(u"--all and --limit exclude each other"_s);
    if (line.isSet("before") && (line.isSet("after") || line.isSet("wait")))
        return line.wrongUsage(u"--before reads backwards; it cannot be used with --after or --wait"_s);
    for (const char* other :
         {"after", "before", "since", "until", "sender", "recipient", "filter", "wait", "all"}) {
        if (line.isSet("id") && line.isSet(other))
            return line.wrongUsage(filled("--id names one message; leave out --%1", other));
    }
    for (const char* other : {"after", "order", "before", "since", "until", "id", "limit", "all", "sender",
                              "recipient", "filter", "wait"}) {
        if (line.isSet("remove") && line.isSet(other))
            return line.wrongUsage(filled("remove takes the seq of one message; leave out --%1", other));
    }
    if (line.isSet("id-space") && !line.isSet("id"))
        return line.wrongUsage(u"--id-space needs --id"_s);
    client::MessagesQuery query;
    if (line.choice("order", "seq") == "delivery"_L1)
        query.order = client::Order::Delivery;
    query.sender = line.text("sender");
    query.recipient = line.text("recipient");
    query.filter = line.text("filter");
    query.msgId = line.text("id");
    if (line.isSet("id-space"))
        query.idSpace = line.text("id-space");
    const auto after = line.number("after", 0, 0, numberMax);
    const auto before = line.number("before", 0, 1, numberMax);
    const auto limit = line.number("limit", 50, 1, numberMax);
    const auto wait = line.seconds("wait", Milliseconds(0));
    const auto removed = line.number("remove", 0, 1, numberMax);
    const auto options = line.clientOptions();
    if (!removed || !after || !before || !limit || !wait || !options || !line.moment("since", query.fromTs) ||
        !line.moment("until", query.toTs))
        return ExitCode::Usage;
    if (line.isSet("before"))
        query.before = *before;
    else if (!line.isSet("id"))
        query.after = *after;

    client::Client client(*options);
    if (line.isSet("remove"))
        return removeMessage(client, line, *removed);
    if (line.verb() == "show"_L1)
        return showMessage(client, line);
    Reader reader(client, query, line.isSet("json"), line.isSet("all") ? numberMax : *limit, *wait);
    const ReaderWatch output;
    reader.read();
    const int code = QCoreApplication::exec();
    // A script that polls by --after finds nothing most of the time.
    const bool isNamed =
        line.isSet("id") || line.isSet("recipient") || line.isSet("sender") || line.isSet("filter");
    if (code == ExitCode::Ok && isNamed && !reader.hasShown() && !line.isSet("after"))
        complain(line.text("recipient").contains(u'#') || line.text("recipient").contains(u'+')
                     ? u"there is no such message; + and # are wildcards only in --filter"_s
                     : u"there is no such message"_s);
    return code;
}

} // namespace messagesParts

const Command messagesCommand{"messages", "list stored messages, or remove one", messagesParts::commandLine,
                              messagesParts::run};

} // namespace dsmsg::cli
