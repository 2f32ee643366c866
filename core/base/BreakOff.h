// SPDX-License-Identifier: MIT
//
// Cancels a request of QNetworkAccessManager. Qt does the work in another thread, so the request may fail
// while it is being cancelled; with abort() or a transfer timeout, Qt 6.4 then writes "Internal problem" to
// the terminal or the log. Only layers that link Qt Network include this.
#pragma once

#include <chrono>

#include <QEvent>
#include <QNetworkReply>
#include <QObject>
#include <QTimer>

namespace dsmsg {

/// Ends a request that runs: finished() is emitted at once, and the error is OperationCanceledError. One that
/// has just failed keeps its error, and finishes by itself.
inline void breakOff(QNetworkReply* reply)
{
    struct NoMoreNews : QObject
    {
        using QObject::QObject;
        bool eventFilter(QObject*, QEvent* event) override { return event->type() == QEvent::MetaCall; }
    };

    if (!reply->isRunning() || reply->error() != QNetworkReply::NoError)
        return;
    reply->installEventFilter(new NoMoreNews(reply));
    reply->abort();
}

inline void breakOffAfter(QNetworkReply* reply, std::chrono::milliseconds time)
{
    QTimer::singleShot(time, reply, [reply] { breakOff(reply); });
}

} // namespace dsmsg
