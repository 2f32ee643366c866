// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/lab/LabJudge.h"

namespace dsmsg::monitor {

LabJudge::LabJudge()
    : ticker_(this)
{
    ticker_.setInterval(tick);
    connect(&ticker_, &QTimer::timeout, this, &LabJudge::tell);
}

LabJudge::~LabJudge() = default;

void LabJudge::load(const Load& load)
{
    given_ = load;
    options_ = {};
    options_.endpoints = load.nodes;
    options_.access = load.access;
    options_.seed = systemSeed();
    // A node that stands still costs each send under way this much before it asks another.
    options_.limits.attempt = Milliseconds(2000);
    client_ = std::make_unique<client::Client>(options_);
    missing_ = load.nodes.size();
    for (const QUrl& url : load.nodes) {
        client_->status(url, [this](const Result<client::NodeStatus>& status) {
            if (status) {
                before_ = std::max(before_, status->committedSeq);
                hasLeader_ |= !status->leaderId.isEmpty();
            } else {
                problem_ = QString::fromStdString(status.error().text);
            }
            if (--missing_ == 0)
                run();
        });
    }
}

void LabJudge::run()
{
    if (!problem_.isEmpty())
        return Q_EMIT begun(
            tr("The check needs every node, but one does not answer (%1). Start it, or press “Heal all”.")
                .arg(problem_));
    if (!hasLeader_)
        return Q_EMIT begun(tr("No node knows a leader. Wait until there is one."));
    load_ = std::make_unique<soak::Load>(
        soak::Load::Settings{.client = options_, .perSecond = given_.perSecond, .duration = given_.lasts});
    load_->start([this] {
        ticker_.stop();
        tell();
        Q_EMIT loadEnded();
    });
    ticker_.start();
    if (given_.jobs.jobs > 0) {
        jobs_ = std::make_unique<LabJobs>(options_, given_.jobs);
        jobs_->start();
    }
    Q_EMIT begun({});
}

void LabJudge::stopWorkers()
{
    if (jobs_)
        jobs_->stopWorkers();
}

void LabJudge::verify(Milliseconds patience)
{
    if (!jobs_)
        return readBack(patience);
    jobs_->finish(patience, [this, patience](const JobCounts& counts) {
        Q_EMIT jobsDone(counts);
        readBack(patience);
    });
}

void LabJudge::readBack(Milliseconds patience)
{
    verifier_ = std::make_unique<soak::Verifier>(options_, load_->sent(), before_);
    connect(&ticker_, &QTimer::timeout, verifier_.get(), [this] { Q_EMIT reading(verifier_->progress()); });
    ticker_.disconnect(this);
    ticker_.start();
    verifier_->start(patience, [this](const soak::Verifier::Verdict& verdict) {
        ticker_.stop();
        Q_EMIT verified(verdict);
    });
}

void LabJudge::tell()
{
    const auto ms = [](Milliseconds time) { return double(time.count()); };
    Q_EMIT figures({load_->acknowledged(), load_->acknowledgedBeforeMajority(), load_->rejected(),
                    load_->undecided(), load_->underWay(), ms(load_->silence()), ms(load_->longestSilence()),
                    load_->lastReason()});
}

} // namespace dsmsg::monitor
