// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg tail`: the last messages, and with -f what follows, through the loss of any node: each message once,
// in order, flushed as it comes.
#include <algorithm>
#include <list>

#include <QCoreApplication>

#include "app/cli/Commands.h"
#include "app/cli/calls/Follow.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/messages/GapReport.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/Interrupt.h"
#include "app/cli/process/ReaderWatch.h"

namespace dsmsg::cli {

namespace tailParts {

constexpr quint64 lastMax = 10000; ///< messages that are kept until they can be printed in their order
constexpr quint32 pageSize = 500;

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "tail", "[OPTIONS]",
        "Prints the last messages, oldest first. With -f it follows new messages as they are committed, until Ctrl+C.\n"
        "When a node fails or is cut off, it continues with another node: no message is left out and none is printed\n"
        "twice. stderr reports when the connection was lost and when it is back, and how many messages were removed\n"
        "before they could be printed. When the cluster is restored from a backup, its seqs start again: stderr reports\n"
        "that, and new messages follow. With --order delivery messages come in the order in which they were sent, and\n"
        "only once that order is final.",
        "  dsmsg tail\n"
        "  dsmsg tail -f --recipient alice\n"
        "  dsmsg tail -f --since 10m\n"
        "  dsmsg tail -f -n 0 --json | jq .payload\n"
        "  dsmsg tail -f --after 4711 --json >> archive.ndjson"};
    static constexpr CommandLine::Option options[] = {
        {"f", "", "follow: keep printing new messages"},
        {"n", "N", "number of last messages, up to 10000 (10)"},
        {"after", "SEQ", "instead of -n: all messages after this one"},
        {"since", "TIME", "instead of -n: all messages since this time, such as 2h ago or yesterday"},
        {"order", "ORDER", "seq: as committed; delivery: as sent (seq)", "seq delivery"},
        {"sender", "NAME", "only from this sender"},
        {"recipient", "NAME", "only to this recipient"},
        {"filter", "FILTER", "only to recipients that match: + stands for one level, # for the rest"},
        CommandLine::localOption,
    };
    return CommandLine(page, {options});
}

/// One run of the command.
class Tail : public QObject
{
public:
    Tail(client::Client& client, client::MessagesQuery query, const CommandLine& line, Milliseconds patience)
        : client_(client)
        , query_(std::move(query))
        , asJson_(line.isSet("json"))
        , follows_(line.isSet("f"))
        , patience_(patience)
    {
    }

    /// The last `count`, then what follows.
    void showLast(quint64 count)
    {
        if (count == 0)
            return goOn(std::nullopt);
        left_ = count;
        query_.before = numberMax;
        readBack();
    }

    /// Everything after this number, then what follows.
    void showAfter(quint64 number)
    {
        if (follows_)
            return goOn(number);
        query_.after = number;
        readOn();
    }

    /// Shows all messages from `time` on, then follows. The last number is fetched first, because a page that
    /// is selected by time does not report it when all messages are older.
    void showSince(double time)
    {
        client::MessagesQuery newest = query_;
        newest.before = numberMax;
        newest.limit = 1;
        client_.messages(newest, [this, time](const Result<client::Page>& page) {
            if (!page)
                return exitWith(page.error());
            end_ = page->messages.isEmpty() ? 0 : page->messages.first().number(query_.order);
            query_.clusterId = page->clusterId;
            query_.fromTs = time;
            query_.after = 0;
            readOn();
        });
    }

private:
    void readBack()
    {
        query_.limit = quint32(std::min<quint64>(left_, pageSize));
        client_.messages(query_, [this](const Result<client::Page>& page) {
            if (!page)
                return exitWith(page.error());
            query_.clusterId = page->clusterId;
            for (const client::Message& message : page->messages.mid(0, qsizetype(left_)))
                newestFirst_.push_back(message);
            left_ -= std::min<quint64>(left_, quint64(page->messages.size()));
            const quint64 next = page->messages.isEmpty() ? page->nextBefore.value_or(0)
                                                          : page->messages.last().number(query_.order);
            if (left_ == 0 || next <= 1 || next >= *query_.before)
                return showCollected();
            query_.before = next;
            readBack();
        });
    }

    void showCollected()
    {
        if (newestFirst_.empty() && !(query_.sender + query_.recipient + query_.filter).isEmpty())
            complain(u"there is no such message yet"_s);
        // Of an empty page nothing is known but that no such message exists yet: follow from the very first.
        const quint64 newest = newestFirst_.empty() ? 0 : newestFirst_.front().number(query_.order);
        for (auto message = newestFirst_.crbegin(); message != newestFirst_.crend(); ++message)
            show(*message);
        newestFirst_.clear();
        if (follows_)
            goOn(newest);
        else
            QCoreApplication::exit(ExitCode::Ok);
    }

    void readOn()
    {
        query_.limit = pageSize;
        client_.messages(query_, [this](const Result<client::Page>& page) {
            if (!page)
                return exitWith(page.error());
            if (page->gap && !query_.fromTs)
                gaps_.add(*page->gap);
            for (const client::Message& message : page->messages)
                show(message);
            const quint64 next = page->messages.isEmpty() ? page->nextAfter.value_or(0)
                                                          : page->messages.last().number(query_.order);
            if (next <= *query_.after)
                return goOn(std::max(end_, *query_.after));
            query_.after = next;
            readOn();
        });
    }

    void goOn(std::optional<quint64> after)
    {
        if (!follows_)
            return QCoreApplication::exit(ExitCode::Ok);
        follow_ = std::make_unique<Follow>(patience_);
        subscription_ = client_.subscribe(
            {query_.order, after, query_.sender, query_.recipient, query_.clusterId, query_.filter},
            [this](const client::Message& message) { show(message); },
            [this](const client::SubscriptionState& state) { follow_->observe(state); });
        subscription_->setNoticeReceiver([this](const client::SubscriptionNotice& notice) {
            if (notice.kind == client::SubscriptionNotice::Kind::Removed)
                gaps_.add(notice.gap);
            else
                complain(printable(notice.text));
        });
    }

    void show(const client::Message& message) const
    {
        if (asJson_)
            print(messageJson(message));
        else
            print(messageInWords(message, query_.order));
    }

    client::Client& client_;
    client::MessagesQuery query_;
    const bool asJson_;
    const bool follows_;
    const Milliseconds patience_;
    quint64 left_ = 0;
    quint64 end_ = 0; ///< the messages to follow have greater numbers
    std::list<client::Message> newestFirst_;
    GapReport gaps_;
    std::unique_ptr<Follow> follow_;
    std::unique_ptr<client::Subscription> subscription_;
};

int run(const CommandLine& line)
{
    if (line.isSet("n") + line.isSet("after") + line.isSet("since") > 1)
        return line.wrongUsage(u"-n, --after and --since exclude each other"_s);
    const auto count = line.number("n", 10, 0, lastMax);
    const auto after = line.number("after", 0, 0, numberMax);
    const auto options = line.clientOptions();
    std::optional<double> since;
    if (!count || !after || !options || !line.moment("since", since))
        return ExitCode::Usage;
    client::MessagesQuery query;
    if (line.choice("order", "seq") == "delivery"_L1)
        query.order = client::Order::Delivery;
    query.sender = line.text("sender");
    query.recipient = line.text("recipient");
    query.filter = line.text("filter");

    client::Client client(*options);
    Tail tail(client, query, line, options->limits.total);
    // Following has no other end than this one.
    const Interrupt interrupt(
        [&line] { QCoreApplication::exit(line.isSet("f") ? ExitCode::Ok : ExitCode::Interrupted); });
    const ReaderWatch reader;
    QMetaObject::invokeMethod(
        &tail,
        [&] {
            if (since)
                tail.showSince(*since);
            else if (line.isSet("after"))
                tail.showAfter(*after);
            else
                tail.showLast(*count);
        },
        Qt::QueuedConnection);
    return QCoreApplication::exec();
}

} // namespace tailParts

const Command tailCommand{"tail", "show the last messages, and follow new ones", tailParts::commandLine,
                          tailParts::run};

} // namespace dsmsg::cli
