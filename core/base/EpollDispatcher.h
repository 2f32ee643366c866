// SPDX-License-Identifier: GPL-3.0-or-later
//
// The event loop of a thread with thousands of sockets. Qt's own asks the kernel about each of them in every
// turn, so that idle connections slow down active ones; this one handles only the sockets that are ready. For
// QThread::setEventDispatcher().
#pragma once

#include <QAbstractEventDispatcher>
#include <array>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace dsmsg {

class EpollDispatcher final : public QAbstractEventDispatcher
{
public:
    EpollDispatcher();
    ~EpollDispatcher() override;

    bool processEvents(QEventLoop::ProcessEventsFlags flags) override;

    /// Only for descriptors that epoll takes: sockets and pipes, not files.
    void registerSocketNotifier(QSocketNotifier* notifier) override;
    void unregisterSocketNotifier(QSocketNotifier* notifier) override;

    void registerTimer(int id, qint64 interval, Qt::TimerType type, QObject* object) override;
    bool unregisterTimer(int id) override;
    bool unregisterTimers(QObject* object) override;
    QList<TimerInfo> registeredTimers(QObject* object) const override;
    int remainingTime(int id) override;

    void wakeUp() override;
    void interrupt() override;

private:
    using Moment = std::chrono::steady_clock::time_point;

    struct Watch
    {
        std::array<QSocketNotifier*, 3> notifiers{}; ///< by QSocketNotifier::Type
        std::uint32_t known = 0;                     ///< the events registered with epoll
    };
    struct Timer
    {
        std::chrono::milliseconds interval{};
        Qt::TimerType type = Qt::CoarseTimer;
        QObject* object = nullptr;
        Moment due;
        bool runs = false; ///< its event is being handled, perhaps in a nested event loop
    };

    void tellEpoll();
    int timeout(bool mayWait, bool withTimers) const;
    bool activate(int descriptor, std::uint32_t events);
    bool activateTimers();

    const int epoll_;
    const int wake_; ///< an eventfd, for other threads
    std::unordered_map<int, Watch> watches_;
    std::vector<int> changed_; ///< descriptors whose notifiers differ from their epoll registration
    std::unordered_map<int, Timer> timers_;
    std::set<std::pair<Moment, int>> due_; ///< the due time and the id of each timer
    std::atomic<bool> woken_ = false;      ///< wake_ is or will be written
    std::atomic<bool> interrupted_ = false;
    bool postedHere_ = false; ///< this thread has posted an event since the last check
    bool alone_ = false;      ///< the last poll returned a single event, so more are unlikely in this turn
};

} // namespace dsmsg
