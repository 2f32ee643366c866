// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/example/ExampleRun.h"

#include <cmath>

#include "app/monitor/example/ExampleNames.h"
#include "core/client/Route.h"

namespace dsmsg::monitor {

namespace {

constexpr Milliseconds betweenBeats{2000};
constexpr Milliseconds betweenSetups{5000};
constexpr Milliseconds lastJobsTime{4000};

QByteArray kitchenTemperature(int beat)
{
    return QByteArray::number(21 + 1.5 * std::sin(beat / 9.0) + 0.2 * std::sin(beat * 1.7), 'f', 1);
}

QByteArray meterReading(int beat)
{
    const int kettle = beat % 20 >= 15 ? 1800 : 0;
    return QStringLiteral(R"({"watts":%1,"volts":%2})")
        .arg(240 + kettle + beat % 7 * 6)
        .arg(229 + beat % 3)
        .toUtf8();
}

} // namespace

ExampleRun::ExampleRun(const client::Client::Options& options, QString hookSecret, Milliseconds age,
                       QObject* parent)
    : QObject(parent)
    , client_(options)
    , hookSecret_(std::move(hookSecret))
    , beat_(static_cast<int>(age / betweenBeats))
{
    connect(&beats_, &QTimer::timeout, this, &ExampleRun::beat);
    planSetup();
    QTimer::singleShot(0, this, &ExampleRun::setUp);
}

/// The retention rules come first, so that they cover every message.
void ExampleRun::planSetup()
{
    using namespace exampleNames;
    using client::Route;
    const QString kept = QString::number(keptSeconds);
    const auto json = [](const char* pattern, const auto&... parts) {
        return QString::fromLatin1(pattern).arg(parts...).toUtf8();
    };
    steps_.push_back(
        {Route("setRetention").request({}, {}, json(R"({"filter":"%1","max_age":%2})", everything, kept))});
    // A rule with a filter does not expire ids, so these recipients need rules of their own.
    for (const QLatin1String name : {invoices, mail, payments, temperature, power})
        steps_.push_back(
            {Route("setRetention")
                 .request({}, {},
                          json(R"({"recipient":"%1","max_age":%2,"forget_ids_after":%2})", name, kept))});
    for (const QLatin1String queue : {invoices, mail})
        steps_.push_back(
            {Route("changeQueue")
                 .request(queue, {}, json(R"({"lease":10,"backoff":[8],"keep_done":%1})", kept))});

    const QByteArray newHook =
        json(R"({"name":"%1","from":"stripe","to":"%2","secret":"%3"})", hook, payments, hookSecret_);
    steps_.push_back({Route("createHook").request({}, {}, newHook), true});
    steps_.push_back(
        {Route("changeHook")
             .request(hook, {}, json(R"({"secret":"%1","overlap":0,"exclusive":true})", hookSecret_))});

    const QString url = receiver_.url().toString();
    steps_.push_back(
        {Route("createEndpoint")
             .request({}, {},
                      json(R"({"name":"%1","url":"%2","filters":["%3"],"backoff":[5,10,30],"keep_done":%4,)"
                           R"("description":"A receiver inside dsmsg-monitor"})",
                           endpoint, url, payments, kept)),
         true});
    steps_.push_back({Route("changeEndpoint").request(endpoint, {}, json(R"({"url":"%1"})", url))});
}

void ExampleRun::setUp()
{
    if (hasEnded_)
        return;
    if (const QString problem = receiver_.problem(); !problem.isEmpty())
        return Q_EMIT failed(problem);
    if (steps_.empty())
        return live();
    client_.request(steps_.front().request, client::Client::To::Leader,
                    [this](const Result<QByteArray>& answer) {
                        if (answer || (steps_.front().creates && answer.error().code == Code::Conflict)) {
                            steps_.pop_front();
                            return setUp();
                        }
                        Q_EMIT failed(QString::fromStdString(answer.error().text));
                        QTimer::singleShot(betweenSetups, this, &ExampleRun::setUp);
                    });
}

void ExampleRun::live()
{
    using Kind = ExampleDevice::Kind;
    jobs_.emplace(client_);
    webhooks_.emplace(client_, hookSecret_, receiver_.url());
    connect(&*webhooks_, &ExampleWebhooks::restsChanged, this, &ExampleRun::restsChanged);
    QList<QUrl> nodes = client_.endpoints();
    for (const ExampleDevice::Plan& plan :
         {ExampleDevice::Plan{Kind::Sensor, exampleNames::temperature, kitchenTemperature},
          ExampleDevice::Plan{Kind::Sensor, exampleNames::power, meterReading},
          ExampleDevice::Plan{Kind::Lamp, exampleNames::light, [](int) { return QByteArray("on"); }},
          ExampleDevice::Plan{Kind::Absent, exampleNames::battery, [](int) { return QByteArray("3"); }}}) {
        devices_.emplace_back(plan, nodes, client_.access().token);
        nodes.move(0, nodes.size() - 1); // the next device begins at another node
    }
    beats_.start(betweenBeats);
    beat();
    Q_EMIT ready();
}

void ExampleRun::beat()
{
    jobs_->order(beat_);
    webhooks_->pay(beat_);
    for (ExampleDevice& device : devices_)
        device.beat(beat_);
    ++beat_;
}

void ExampleRun::end()
{
    hasEnded_ = true;
    beats_.stop();
    devices_.clear();
    if (jobs_) {
        jobs_->end();
        webhooks_->end();
    }
    QTimer::singleShot(lastJobsTime, this, &QObject::deleteLater);
}

} // namespace dsmsg::monitor
