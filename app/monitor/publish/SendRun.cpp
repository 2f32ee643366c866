// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/publish/SendRun.h"

#include <utility>

#include "app/monitor/publish/Publisher.h"

namespace dsmsg::monitor {

namespace {

constexpr Milliseconds tellEvery{200};
constexpr Milliseconds graceAtEnd{3000};

} // namespace

SendRun::SendRun(const QString& name, Publisher& publisher)
    : publisher_(publisher)
    , timer_(new QTimer)
{
    thread_.setObjectName(name);
    timer_->moveToThread(&thread_);
    connect(timer_, &QTimer::timeout, timer_, [this] { tell(); });
    connect(&thread_, &QThread::finished, timer_, &QObject::deleteLater);
    connect(this, &SendRun::redirected, &publisher.cluster(), &ClusterMonitor::noteRedirect);
    thread_.start();
}

SendRun::~SendRun()
{
    thread_.quit();
    thread_.wait();
}

void SendRun::start(const load::Generator::Settings& settings, Times times, load::Generator::Source source,
                    load::Generator::Sink sink)
{
    client::Client::Options options;
    options.endpoints = publisher_.nodes();
    options.access = publisher_.access();
    options.limits.total = SendWorker::patience;
    options.seed = systemSeed();
    options.clock.enabled = times == Times::OwnClock;
    options.observer = [this](const client::Attempt& attempt) {
        if (attempt.redirectedTo.isValid())
            Q_EMIT redirected(attempt.reply.url.adjusted(QUrl::RemovePath | QUrl::RemoveQuery),
                              attempt.redirectedTo);
    };
    call([this, settings, options, source = std::move(source), sink = std::move(sink)] {
        generator_ = new load::Generator(
            settings, load::clientPool(options, settings.window.requests, load::Spread::LeastBusy), source,
            sink);
        generator_->setParent(timer_);
        graceLeft_ = graceAtEnd;
        timer_->start(tellEvery);
        generator_->start([this] { timer_->start(0); });
    });
}

void SendRun::stop()
{
    call([this] {
        if (generator_)
            generator_->stop();
    });
}

void SendRun::tell()
{
    load::Figures figures = generator_->figures();
    const bool awaitsAnswers = !figures.sending && figures.inFlight > 0;
    if (awaitsAnswers)
        graceLeft_ -= tellEvery;
    if (awaitsAnswers && graceLeft_.count() < 0) {
        figures.unknown += std::exchange(figures.inFlight, 0);
        figures.lastReason = tr("stopped before there was an answer");
    }
    if (figures.ended()) {
        timer_->stop();
        delete std::exchange(generator_, nullptr);
    }
    Q_EMIT told(figures);
}

} // namespace dsmsg::monitor
