// SPDX-License-Identifier: MIT
//
// Packs orders, ships the parcels, and ends when nothing is left to do: usage: two-stages [NODES], as
// http://127.0.0.1:8000,8001,8002. `dsmsg send --to orders books` places an order, and `dsmsg inbox shipped`
// shows what was shipped.
//
// Start as many as you like, on any machine, and kill any of them at any time: each order is shipped once.
// A stage's output is stored atomically with the acknowledgement of its input.
#include <cstdio>
#include <functional>
#include <memory>

#include <QCoreApplication>

#include <dsmsg/Client.h>

namespace {

using namespace std::chrono_literals;

/// Takes the messages of one queue, and hands on what it makes of them to another.
class Stage
{
public:
    struct Plan
    {
        QString from;
        QString to;
        std::function<QString(const QString&)> make; ///< may run twice for a message; only one result counts
    };

    /// `changed` is called when the state of the stage changes.
    Stage(dsmsg::Client& client, Plan plan, std::function<void()> changed)
        : plan_(std::move(plan))
        , changed_(std::move(changed))
    {
        dsmsg::QueueQuery query;
        query.queue = plan_.from;
        query.atOnce = 4;
        query.lease = 2s;
        query.wait = 3s; // longer than the lease, to take over what a killed program had
        worker_ = client.work(
            query, [this](const dsmsg::QueueJob& job) { work(job); },
            [this](const dsmsg::QueueWorkerState& state) { hear(state); });
    }

    bool isIdle() const { return idle_; }
    bool isStopped() const { return stopped_; }
    void stop() { worker_->stop(); }

private:
    void work(const dsmsg::QueueJob& job)
    {
        idle_ = false;
        const QString text = job.message.payloadText();
        dsmsg::QueueResult result;
        if (text.isEmpty()) {
            result.what = dsmsg::QueueResult::Do::Dead;
            result.reason = QStringLiteral("it is empty");
        } else {
            dsmsg::Draft next;
            next.recipient = plan_.to;
            next.payload = dsmsg::jsonString(plan_.make(text));
            result.send = {next};
        }
        worker_->settle(job.lease, result, [this, text](const dsmsg::QueueOutcome& outcome) {
            const bool done = outcome.state == dsmsg::QueueOutcome::State::Done;
            const QString otherwise = outcome.reason.isEmpty() ? QStringLiteral("set aside") : outcome.reason;
            std::printf("%s: \"%s\" %s\n", qPrintable(plan_.from), qPrintable(text),
                        done ? "done" : qPrintable(otherwise));
            std::fflush(stdout);
        });
    }

    void hear(const dsmsg::QueueWorkerState& state)
    {
        using Kind = dsmsg::QueueWorkerState::Kind;
        if (state.kind == Kind::Away || state.kind == Kind::Refused)
            std::fprintf(stderr, "%s: %s\n", qPrintable(plan_.from), qPrintable(state.reason));
        idle_ = state.kind == Kind::Idle || state.kind == Kind::Refused;
        stopped_ = state.kind == Kind::Stopped;
        changed_();
    }

    const Plan plan_;
    const std::function<void()> changed_;
    std::unique_ptr<dsmsg::QueueWorker> worker_;
    bool idle_ = false;
    bool stopped_ = false;
};

/// The second stage has work until the first one has none, so they end together.
class Warehouse
{
public:
    explicit Warehouse(dsmsg::Client& client)
        : packing_(client,
                   {QStringLiteral("orders"), QStringLiteral("parcels"),
                    [](const QString& order) { return order + QStringLiteral(" in a box"); }},
                   [this] { endWhenIdle(); })
        , shipping_(client,
                    {QStringLiteral("parcels"), QStringLiteral("shipped"),
                     [](const QString& parcel) { return parcel + QStringLiteral(", on its way"); }},
                    [this] { endWhenIdle(); })
    {
    }

private:
    void endWhenIdle()
    {
        if (packing_.isIdle() && shipping_.isIdle()) {
            packing_.stop();
            shipping_.stop();
        }
        if (packing_.isStopped() && shipping_.isStopped())
            QCoreApplication::exit(0);
    }

    Stage packing_;
    Stage shipping_;
};

} // namespace

int main(int argc, char* argv[])
{
    QCoreApplication application(argc, argv);
    const QString nodes =
        QCoreApplication::arguments().value(1, QStringLiteral("http://127.0.0.1:8000,8001,8002"));
    const auto endpoints = dsmsg::parseEndpoints(nodes);
    if (!endpoints) {
        std::fprintf(stderr, "%s\n", endpoints.error().text.c_str());
        return 2;
    }
    dsmsg::Client::Options options;
    options.endpoints = *endpoints;
    options.seed = dsmsg::systemSeed();
    dsmsg::Client client(options);
    const Warehouse warehouse(client);
    return QCoreApplication::exec();
}
