// SPDX-License-Identifier: GPL-3.0-or-later
//
// A backup of the connected cluster into a file, for QML. It is read, written and checked in a thread of its
// own.
#pragma once

#include <atomic>
#include <memory>

#include <QThread>
#include <QUrl>
#include <QtQml/qqmlregistration.h>

#include "app/monitor/cluster/ClusterMonitor.h"

namespace dsmsg::monitor {

class BackupJob : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(dsmsg::monitor::ClusterMonitor* cluster MEMBER cluster_ NOTIFY changed REQUIRED)
    Q_PROPERTY(State state READ state NOTIFY changed)
    Q_PROPERTY(bool running READ running NOTIFY changed)
    Q_PROPERTY(QString path MEMBER path_ NOTIFY changed)
    Q_PROPERTY(double progress MEMBER progress_ NOTIFY changed) ///< of the reading, 0 to 1; an estimate
    Q_PROPERTY(double bytes MEMBER bytes_ NOTIFY changed)
    Q_PROPERTY(double messages MEMBER messages_ NOTIFY changed) ///< in the finished backup
    Q_PROPERTY(double lastSeq MEMBER lastSeq_ NOTIFY changed)   ///< of the finished backup
    Q_PROPERTY(QString error READ error NOTIFY changed)         ///< when it has failed

public:
    enum State
    {
        Idle,
        Reading,
        Checking,
        Done,
        Cancelled,
        Failed
    };
    Q_ENUM(State)

    using QObject::QObject;
    ~BackupJob() override; ///< cancels

    /// Does nothing while a backup is running. An existing file is refused.
    Q_INVOKABLE void start(const QUrl& file);
    /// Stops the backup. The state changes when the partial file is gone.
    Q_INVOKABLE void cancel();

    State state() const { return state_; }
    bool running() const { return thread_ != nullptr; }
    QString error() const { return error_; }

Q_SIGNALS:
    void changed();

private:
    struct Request;
    void download(const Request& request); ///< in the other thread
    void ended();

    ClusterMonitor* cluster_ = nullptr;
    std::unique_ptr<QThread> thread_;
    std::atomic<bool> cancelled_ = false;
    State state_ = Idle;
    QString path_;
    double progress_ = 0;
    double bytes_ = 0;
    double messages_ = 0;
    double lastSeq_ = 0;
    QString error_;
};

} // namespace dsmsg::monitor
