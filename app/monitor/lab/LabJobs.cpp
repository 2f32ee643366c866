// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/lab/LabJobs.h"

#include "core/client/Route.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace dsmsg::monitor {

namespace {

using To = client::Client::To;

constexpr int keys = 20;
constexpr int atOnce = 20;       ///< jobs that are sent together
constexpr int sendEveryMs = 500; ///< so that some come while there is no leader
constexpr int workMs = 50;       ///< time to do the leased jobs, and the pause after an empty take
constexpr int leaseS = 2;        ///< until a stopped worker's jobs come back
constexpr int lookEveryMs = 200;
constexpr int keptS = 86400; ///< until long after the run is checked

QByteArray json(const QJsonObject& object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

QJsonObject objectOf(const Result<QByteArray>& answer)
{
    return answer ? QJsonDocument::fromJson(*answer).object() : QJsonObject();
}

} // namespace

/// Takes a few jobs, does them and settles them, in a loop. Its client is destroyed with it.
class LabJobs::Worker : public QObject
{
public:
    Worker(const client::Client::Options& options, const QString& queue, int number, JobLedger& ledger)
        : client_(options)
        , queue_(queue)
        , name_(QStringLiteral("worker-%1").arg(number))
        , ledger_(ledger)
    {
        take();
    }

    void stop() { stops_ = true; }
    bool hasStopped() const { return stops_ && !hand_.isEmpty(); }

private:
    void take()
    {
        // A repeat after a lost answer returns the same jobs. The take is no long poll: that could outlive
        // the run, and create the queue again.
        const QJsonObject body{{QStringLiteral("max"), 4},
                               {QStringLiteral("lease"), leaseS},
                               {QStringLiteral("worker"), name_},
                               {QStringLiteral("take_id"), QStringLiteral("%1-%2").arg(name_).arg(++takes_)}};
        client_.request(client::Route("takeJobs").request(queue_, {}, json(body)), To::Leader,
                        [this, asked = ledger_.asks()](const Result<QByteArray>& answer) {
                            work(objectOf(answer).value(QLatin1String("messages")).toArray(), asked);
                        });
    }

    void work(const QJsonArray& messages, quint64 asked)
    {
        hand_ = {};
        for (const QJsonValue& message : messages) {
            const auto job = std::size_t(message[QLatin1String("payload")].toInt());
            ledger_.taken(job, asked);
            hand_.append({message[QLatin1String("lease")].toString(), job});
        }
        QTimer::singleShot(workMs, this, [this] {
            if (hand_.isEmpty())
                take();
            else if (!stops_)
                settle();
        });
    }

    void settle()
    {
        QJsonArray results;
        for (const auto& [lease, job] : std::as_const(hand_)) {
            ledger_.done(job);
            results.append(QJsonObject{{QStringLiteral("lease"), lease},
                                       {QStringLiteral("do"), QStringLiteral("done")}});
        }
        client_.request(
            client::Route("settleJobs").request(queue_, {}, json({{QStringLiteral("results"), results}})),
            To::Leader, [this](const Result<QByteArray>& answer) {
                const QJsonArray told = objectOf(answer).value(QLatin1String("results")).toArray();
                for (qsizetype i = 0; i < std::min(told.size(), hand_.size()); ++i) {
                    if (told[i][QLatin1String("status")].toString() == QLatin1String("ok"))
                        ledger_.settled(hand_[i].second);
                }
                take();
            });
    }

    client::Client client_;
    const QString queue_;
    const QString name_;
    JobLedger& ledger_;
    int takes_ = 0;
    bool stops_ = false;
    QList<std::pair<QString, std::size_t>> hand_; ///< leases, and the jobs
};

LabJobs::LabJobs(client::Client::Options options, Plan plan)
    : options_(std::move(options))
    , plan_(std::move(plan))
    , client_(options_)
    , ledger_(keys)
{
    timeout_.setSingleShot(true);
}

LabJobs::~LabJobs() = default;

void LabJobs::start()
{
    for (int i = 1; i <= plan_.workers; ++i)
        workers_.push_back(std::make_unique<Worker>(options_, plan_.queue, i, ledger_));
    sendNext();
}

void LabJobs::stopWorkers()
{
    for (std::size_t i = 0; i < workers_.size() / 2; ++i)
        workers_[i]->stop();
}

/// Sends the next jobs, one request at a time, so that the jobs of a key are stored in their order.
void LabJobs::sendNext()
{
    const int until = std::min(sent_ + atOnce, plan_.jobs);
    QJsonArray messages;
    for (int job = sent_; job < until; ++job)
        messages.append(
            QJsonObject{{QStringLiteral("msg_id"), QStringLiteral("%1-%2").arg(plan_.queue).arg(job)},
                        {QStringLiteral("recipient"), plan_.queue},
                        {QStringLiteral("key"), QString::number(job % keys)},
                        {QStringLiteral("payload"), job},
                        {QStringLiteral("ttl"), keptS}});
    client_.request(
        client::Route("sendBatch").request({}, {}, json({{QStringLiteral("messages"), messages}})),
        To::Leader, [this, until](const Result<QByteArray>& answer) {
            if (objectOf(answer).value(QLatin1String("status")).toString() == QLatin1String("ok"))
                sent_ = until; // else they are sent again, under the same ids
            sending_ = sent_ < plan_.jobs;
            if (sending_)
                QTimer::singleShot(sendEveryMs, this, &LabJobs::sendNext);
        });
}

void LabJobs::finish(Milliseconds timeout, std::function<void(JobCounts)> done)
{
    done_ = std::move(done);
    timeout_.start(timeout);
    look();
}

void LabJobs::look()
{
    client_.request(client::Route("showQueue").request(plan_.queue), To::Leader,
                    [this](const Result<QByteArray>& answer) {
                        const QJsonObject queue = objectOf(answer);
                        quint64 left = queue.isEmpty() ? quint64(sent_) : 0;
                        for (const char* state : {"ready", "leased", "delayed", "dead", "blocked"})
                            left += quint64(queue.value(QLatin1String(state)).toInteger());
                        const bool counted = queue.value(QLatin1String("ready_counted")).toBool();
                        if ((left > 0 || !counted || sending_) && timeout_.isActive())
                            return QTimer::singleShot(lookEveryMs, this, &LabJobs::look);
                        JobCounts counts = ledger_.counts(std::size_t(sent_), left);
                        counts.workers = plan_.workers;
                        counts.stopped = int(std::ranges::count_if(workers_, &Worker::hasStopped));
                        workers_.clear();
                        done_(counts);
                    });
}

} // namespace dsmsg::monitor
