// SPDX-License-Identifier: GPL-3.0-or-later
//
// Runs a load::Generator in a thread of its own, for the load and for the import, and reports its figures to
// the window five times a second. Destroying it aborts the requests in flight.
#pragma once

#include <QThread>

#include "app/load/Generator.h"

namespace dsmsg::monitor {

class Publisher;

class SendRun : public QObject
{
    Q_OBJECT

public:
    /// Whose clock the times of the messages are from.
    enum class Times
    {
        OwnClock, ///< this computer's, whose error is measured and stated
        Foreign,
    };

    /// `name`: of the thread. `publisher` names the nodes, and outlives it.
    SendRun(const QString& name, Publisher& publisher);
    ~SendRun() override;

    /// One run at a time. `source` and `sink` are called in the other thread.
    void start(const load::Generator::Settings& settings, Times times, load::Generator::Source source,
               load::Generator::Sink sink);
    /// No more messages; what is in flight gets a moment, then counts as unknown.
    void stop();
    /// Runs other work in the generator's thread.
    void call(std::function<void()> work) { QMetaObject::invokeMethod(timer_, std::move(work)); }

Q_SIGNALS:
    /// For the last figures of a run, ended() is true.
    void told(const dsmsg::load::Figures& figures);
    void redirected(const QUrl& from, const QUrl& to);

private:
    void tell();

    Publisher& publisher_;
    QThread thread_;
    // Only thread_ uses the members below.
    QTimer* const timer_;
    load::Generator* generator_ = nullptr; ///< a child of timer_; null between runs
    Milliseconds graceLeft_{0};            ///< for the requests in flight when sending has ended
};

} // namespace dsmsg::monitor

Q_DECLARE_METATYPE(dsmsg::load::Figures)
