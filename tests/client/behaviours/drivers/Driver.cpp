// SPDX-License-Identifier: GPL-3.0-or-later
//
// The driver of the C++ client for the table of behaviours. ../scene.py describes what a driver does.
#include <csignal>
#include <iostream>
#include <map>

#include <QCoreApplication>
#include <QEventLoop>
#include <QFile>

#include "core/client/dsmsg/Client.h"

using namespace dsmsg;
using namespace std::chrono_literals;

namespace {

using Do = QueueResult::Do;

volatile std::sig_atomic_t isTerminated = 0;

void say(const QByteArray& event)
{
    std::cout << (event + '\n').toStdString() << std::flush;
}

Draft draftOf(const QByteArray& word, const QString& recipient)
{
    Draft draft;
    draft.recipient = recipient;
    draft.key = QStringLiteral("one");
    draft.payload = word == "large"     ? '"' + QByteArray(2'000'000, 'x') + '"'
                    : word == "nan"     ? "NaN"
                    : word == "big"     ? "12345678901234567891"
                    : word == "changed" ? "[\"changed\"]"
                                        : '"' + word + '"';
    return draft;
}

QueueResult resultOf(const Message& message)
{
    const QByteArray word = message.payloadText().toUtf8();
    const QString next = message.recipient + QLatin1String(".next");
    if (word == "strange")
        throw 42;
    if (word == "past")
        return {Do::Retry, QStringLiteral("too soon"), -5s};
    if (word == "cut")
        return {Do::Retry, QStringLiteral("cut \U0001f600").chopped(1)};
    if (word == "large" || word == "nan")
        return {Do::Done, {}, {}, {draftOf(word, next)}};
    if (message.sender != QLatin1String("echo"))
        return {};
    Draft echo = draftOf({}, next);
    const Body body = message.body();
    echo.payload = body.bytes;
    if (body.contentType != "application/json")
        echo.contentType = body.contentType;
    return {Do::Done, {}, {}, {echo}};
}

class Worker
{
public:
    Worker(Client& client, const QueueQuery& query)
        : worker_(client.work(
              query, [this](const QueueJob& job) { begin(job); },
              [this](const QueueWorkerState& state) { observe(state); }))
    {
        QObject::connect(&poll_, &QTimer::timeout, [this] { poll(); });
        poll_.start(50ms);
    }

private:
    void begin(const QueueJob& job)
    {
        say("begun " + QByteArray::number(job.message.seq));
        if (job.message.payload == "\"hold\"")
            held_.append(job.lease);
        else
            settle(job.lease, resultOf(job.message));
    }
    void settle(const QString& lease, const QueueResult& result)
    {
        worker_->settle(lease, result, [](const QueueOutcome& outcome) {
            if (outcome.state == QueueOutcome::State::Lost)
                std::cerr << "too late: " << outcome.reason.toStdString() << '\n';
        });
    }
    void observe(const QueueWorkerState& state)
    {
        std::cerr << state.reason.toStdString() << '\n';
        if (state.kind == QueueWorkerState::Kind::Stopped)
            QCoreApplication::quit();
        if (state.kind == QueueWorkerState::Kind::LeaseLost && held_.removeOne(state.lease)) {
            say("lost");
            settle(state.lease, {});
        }
    }
    void poll()
    {
        if (isTerminated) {
            isTerminated = 0;
            worker_->stop();
            std::cerr << "waiting for the end\n";
        }
        while (!held_.isEmpty() && QFile::exists(QStringLiteral("go")))
            settle(held_.takeFirst(), {});
    }

    std::unique_ptr<QueueWorker> worker_;
    QStringList held_; ///< leases
    QTimer poll_;
};

QByteArray outcomeOf(const SendResult& result)
{
    if (result.isStored())
        return "stored";
    if (result.outcome == SendOutcome::Refused)
        return result.attempts == 0 ? "invalid" : "refused-" + QByteArray::number(result.status);
    return "unavailable";
}

void sendTogether(Client& client, const QString& recipient, const QByteArrayList& words)
{
    QEventLoop loop;
    std::map<qsizetype, QByteArray> events;
    for (qsizetype index = 0; index < words.size(); ++index) {
        Draft draft = draftOf(words[index], recipient);
        client.send(draft, [&, index](const SendResult& result) {
            events[index] = outcomeOf(result) + ' ' + QByteArray::number(double(result.elapsed / 1.0s));
            if (std::ssize(events) == words.size())
                loop.quit();
        });
        draft.payload.fill('!');
    }
    loop.exec();
    for (const auto& [index, event] : events)
        say(event);
}

int sendRounds(Client& client, const QString& recipient, const QStringList& rounds)
{
    std::signal(SIGTERM, [](int) { isTerminated = 1; });
    QTimer poll;
    QObject::connect(&poll, &QTimer::timeout, [&] {
        if (!isTerminated)
            return;
        poll.stop();
        client.close([] {});
        std::cerr << "waiting for the end\n";
    });
    poll.start(50ms);
    for (const QString& round : rounds)
        sendTogether(client, recipient, round.toUtf8().split(' '));
    client.close([] {
        std::cerr << "the client is closed\n";
        QCoreApplication::quit();
    });
    return QCoreApplication::exec();
}

void readInbox(Client& client, const QString& name)
{
    client.inbox(name, {50, 5s}, [&client, name](const Result<InboxPage>& page) {
        DSMSG_ASSERT(bool(page), "the inbox is readable");
        for (const Message& message : page->messages)
            say("read " + QByteArray::number(message.seq));
        client.acknowledgeInbox(name, page->through,
                                [&client, name](const Result<quint64>&) { readInbox(client, name); });
    });
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const QString mode = arguments.value(1);
    const QString name = arguments.value(2);
    Client::Options options;
    options.endpoints = *parseEndpoints(qEnvironmentVariable("DSMSG_NODES"));
    options.seed = systemSeed();
    if (mode == QLatin1String("send"))
        options.limits.total = 1s * arguments.value(3).toInt();
    Client client(options);
    if (mode == QLatin1String("send"))
        return sendRounds(client, name, arguments.mid(4));
    if (mode == QLatin1String("read")) {
        readInbox(client, name);
        return QCoreApplication::exec();
    }
    std::signal(SIGTERM, [](int) { isTerminated = 1; });
    const Worker worker(client, {name, arguments.value(3).toInt(), 1s * arguments.value(4).toInt(), {}});
    return QCoreApplication::exec();
}
