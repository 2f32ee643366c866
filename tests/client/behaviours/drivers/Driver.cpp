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

int rows()
{
    QFile file(QStringLiteral("rows"));
    return std::stoi(file.open(QFile::ReadOnly) ? file.readAll().toStdString() : "");
}

QueueResult fanOut(const QString& queue)
{
    QList<Draft> parts(rows());
    for (int row = 0; Draft & part : parts) {
        part.recipient = queue + QLatin1String(".next");
        part.payload = QByteArray::number(row++);
    }
    return {.send = parallelThen(parts, draftOf("join", queue + QLatin1String(".join")))};
}

QueueResult resultOf(const QueueJob& job)
{
    const Message& message = job.message;
    const QByteArray word = message.payloadText().toUtf8();
    const QString next = message.recipient + QLatin1String(".next");
    if (word == "strange")
        throw 42;
    if (word == "past")
        return {Do::Retry, QStringLiteral("too soon"), -5s};
    if (word == "cut")
        return {Do::Retry, QStringLiteral("cut \U0001f600").chopped(1)};
    if (word == "later")
        return {Do::Return, QStringLiteral("not now"), 1h};
    if (word == "report" || word == "huge")
        return {Do::Done, {}, {}, {}, word == "huge" ? '"' + QByteArray(70'000, 'x') + '"' : R"({"rows":2})"};
    if (word == "fan")
        return fanOut(message.recipient);
    if (word == "count" || word == "sum") {
        int sum = word == "count" ? rows() : 0;
        for (const RelatedJob& predecessor : job.predecessors)
            sum += predecessor.result.toInt();
        return {.result = QByteArray::number(sum)};
    }
    if (word == "large" || word == "nan" || word == "defy")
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
    Worker(Client& client, const QueueQuery& query, std::chrono::seconds stopTimeout)
        : stopTimeout_(stopTimeout)
        , worker_(client.work(
              query, [this, &client](const QueueJob& job) { begin(client, job); },
              [this](const QueueWorkerState& state) { observe(state); }))
    {
        QObject::connect(&poll_, &QTimer::timeout, [this] { poll(); });
        poll_.start(50ms);
    }

private:
    void begin(Client& client, const QueueJob& job)
    {
        say("begun " + QByteArray::number(job.message.seq));
        const QString word = job.message.payloadText();
        if (word == u"sends")
            client.send(draftOf("sent", job.message.recipient + QLatin1String(".next")),
                        [](const SendResult&) {});
        if (word == u"report")
            worker_->reportProgress(job.lease, R"({"part":1})");
        if (word == u"hold" || word == u"report")
            held_.insert(job.lease, resultOf(job));
        else if (word == u"hang" || word == u"fan" || word == u"defy")
            deaf_.insert(job.lease, resultOf(job));
        else
            settle(job.lease, resultOf(job));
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
        if (state.kind == QueueWorkerState::Kind::LeaseLost && held_.remove(state.lease) > 0) {
            say("lost");
            settle(state.lease, {Do::Retry, QStringLiteral("it has stopped")});
        }
    }
    void poll()
    {
        if (isTerminated) {
            isTerminated = 0;
            stopTimeout_ == 0s ? worker_->stop() : worker_->stop(stopTimeout_);
            std::cerr << "waiting for the end\n";
        }
        for (QMap<QString, QueueResult>* jobs : {&held_, &deaf_}) {
            while (!jobs->isEmpty() && QFile::exists(QStringLiteral("go"))) {
                const QString lease = jobs->firstKey();
                settle(lease, jobs->take(lease));
            }
        }
    }

    const std::chrono::seconds stopTimeout_;
    std::unique_ptr<QueueWorker> worker_;
    QMap<QString, QueueResult> held_; ///< by lease
    QMap<QString, QueueResult> deaf_; ///< the same for those that do not stop when they are told to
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

void finish(const QByteArray& answer)
{
    say(answer);
    QCoreApplication::quit();
}

void sendJob(Client& client, const QString& name, const QString& what)
{
    Draft draft = draftOf("done", name);
    draft.job = what == u"own" ? JobOptions{{}, false, 1, QList{2.0}, 3}
                               : JobOptions{QStringLiteral("anna"), what == u"replace"};
    client.send(draft, [](const SendResult& result) {
        finish(QByteArray::number(result.seq) + (result.alreadyOpen ? " open" : " stored"));
    });
}

void callFlow(Client& client, const QString& name, const QString& what, quint64 seq)
{
    const FlowAdmin flow(client, seq);
    const auto show = [](const Result<FlowStatus>& status) {
        const QString holdup =
            status.value().state == FlowState::Failed ? status->holdups.at(0).id : QString();
        finish(QByteArray(flowStateNames.at(std::size_t(status->state))) + ' ' +
               QByteArray::number(status->jobs.total) + ' ' + holdup.toUtf8());
    };
    if (what == u"flow")
        return flow.status(show);
    if (what == u"flow-wait")
        return flow.wait(30s, show);
    if (what == u"flow-cancel")
        return flow.cancel(show);
    if (what == u"flow-retry")
        return flow.retry(
            [](const Result<FlowStatus>& status) { finish(QByteArray::number(status.value().retried)); });
    FlowAdmin::list(client, {.ref = name}, [](const Result<FlowPage>& page) {
        for (const FlowStatus& listed : page.value().flows)
            say(QByteArray::number(listed.seq));
        QCoreApplication::quit();
    });
}

void call(Client& client, const QString& name, const QString& what, quint64 seq)
{
    const QueueAdmin queue(client, name);
    const auto end = [](const auto& answer) { QCoreApplication::exit(answer ? 0 : 1); };
    if (what == u"stop")
        return queue.cancelRunning(seq, end);
    if (what.startsWith(u"flow"))
        return callFlow(client, name, what, seq);
    if (what == u"run")
        return queue.runNow(seq, end);
    if (what == u"rerun")
        return queue.rerun(seq, end);
    if (what == u"every")
        return queue.setSchedule(
            {.name = QStringLiteral("tick"), .cron = {}, .every = 3600, .skipsOverlap = true}, end);
    if (what == u"done")
        return queue.jobs({JobState::Done}, [](const Result<JobPage>& page) {
            finish(QByteArray::number(page.value().jobs.at(0).message.seq));
        });
    if (what != u"wait")
        return sendJob(client, name, what);
    queue.wait(seq, 30s, [](const Result<JobStatus>& job) {
        QByteArray text = "done " + job.value().result;
        for (const JobAttempt& attempt : job->history)
            text += ' ' + attempt.outcome.toUtf8();
        finish(job->state == JobState::Done ? text : "failed");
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
    options.access.token = qgetenv("DSMSG_TOKEN");
    if (mode == QLatin1String("send"))
        options.limits.total = 1s * arguments.value(3).toInt();
    Client client(options);
    if (mode == QLatin1String("send"))
        return sendRounds(client, name, arguments.mid(4));
    if (mode == QLatin1String("read")) {
        readInbox(client, name);
        return QCoreApplication::exec();
    }
    if (mode == QLatin1String("call")) {
        call(client, name, arguments.value(3), arguments.value(4).toULongLong());
        return QCoreApplication::exec();
    }
    QueueQuery query{name, arguments.value(3).toInt(), {}, {}};
    if (const int lease = arguments.value(4).toInt(); lease != 0)
        query.lease = 1s * lease;
    std::signal(SIGTERM, [](int) { isTerminated = 1; });
    const Worker worker(client, query, 1s * arguments.value(5).toInt());
    return QCoreApplication::exec();
}
