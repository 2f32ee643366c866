// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/storage/BackupJob.h"

#include <algorithm>

#include <QEventLoop>

#include "app/backup/Download.h"
#include "app/monitor/cluster/Requests.h"

namespace dsmsg::monitor {

struct BackupJob::Request
{
    client::Client::Options options;
    QString path;
};

BackupJob::~BackupJob()
{
    cancel();
    if (thread_)
        thread_->wait();
}

void BackupJob::start(const QUrl& file)
{
    if (running() || cluster_ == nullptr || cluster_->urls().isEmpty())
        return;
    Request request;
    request.options.endpoints = cluster_->urls();
    request.options.access = cluster_->requests().access();
    request.options.seed = systemSeed();
    request.options.clock.enabled = false;
    request.path = path_ = file.toLocalFile();
    progress_ = bytes_ = 0;
    error_.clear();
    cancelled_ = false;
    state_ = Reading;
    thread_.reset(QThread::create([this, request] { download(request); }));
    thread_->setObjectName(QStringLiteral("backup"));
    connect(thread_.get(), &QThread::finished, this, &BackupJob::ended);
    thread_->start();
    Q_EMIT changed();
}

void BackupJob::cancel()
{
    if (!running())
        return;
    cancelled_ = true;
    thread_->quit(); // also ends a loop that begins later
}

void BackupJob::download(const Request& request)
{
    QEventLoop loop;
    const auto progressed = [this](const backup::Download::Progress& progress) {
        QMetaObject::invokeMethod(this, [this, progress] {
            bytes_ = double(progress.bytes);
            progress_ = std::min(1.0, bytes_ / std::max(1.0, double(progress.expectedBytes)));
            state_ = progress.checking ? Checking : Reading;
            Q_EMIT changed();
        });
    };
    const auto concluded = [this, &loop](const Result<storage::BackupTotals>& totals) {
        QMetaObject::invokeMethod(this, [this, totals] {
            if (totals) {
                messages_ = double(totals->messages);
                lastSeq_ = double(totals->state.lastSeq.value);
                state_ = Done;
            } else if (!cancelled_) {
                error_ = QString::fromStdString(totals.error().text);
                state_ = Failed;
            }
        });
        loop.quit();
    };
    backup::Download download(request.options, request.path,
                              {concluded, [this] { return cancelled_.load(); }, progressed});
    download.start();
    loop.exec();
}

void BackupJob::ended()
{
    thread_->wait();
    thread_.reset();
    if (state_ != Done && state_ != Failed)
        state_ = Cancelled;
    Q_EMIT changed();
}

} // namespace dsmsg::monitor
