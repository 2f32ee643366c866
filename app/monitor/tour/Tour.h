// SPDX-License-Identifier: GPL-3.0-or-later
//
// A guided tour on the user's own cluster. It shows queues, webhooks and devices in the example, and then the
// cluster: send, watch the commit, kill the leader, restart it, read the result, copy the equivalent command
// line. Each of these detects its own completion, and the tour can be left at any time.
#pragma once

#include <QObject>
#include <QVariantMap>
#include <QtQml/qqmlregistration.h>

#include "app/monitor/cluster/ClusterMonitor.h"
#include "app/monitor/example/Example.h"
#include "app/monitor/lab/FaultLab.h"

namespace dsmsg::monitor {

class Tour : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("Session.tour")
    Q_PROPERTY(bool active READ active NOTIFY changed)
    Q_PROPERTY(bool finished READ finished NOTIFY changed) ///< every step was done or passed over
    Q_PROPERTY(int step READ step NOTIFY changed)          ///< from 0
    Q_PROPERTY(int count READ count CONSTANT)
    Q_PROPERTY(QString title READ title NOTIFY changed) ///< of the step
    Q_PROPERTY(QString text READ text NOTIFY changed)   ///< what to do, and what one sees then
    Q_PROPERTY(QString page READ page NOTIFY changed)   ///< where it is done; "" anywhere
    Q_PROPERTY(QVariantMap pageArguments READ pageArguments NOTIFY changed)
    Q_PROPERTY(bool showsJob READ showsJob NOTIFY changed) ///< the step needs no action of the user
    Q_PROPERTY(QString iconName READ iconName NOTIFY changed)
    Q_PROPERTY(QString praise READ praise NOTIFY changed) ///< what the last step has shown; "" none yet
    /// The open page, which the window tells.
    Q_PROPERTY(QString openPage READ openPage WRITE setOpenPage NOTIFY openPageChanged)

public:
    enum Step
    {
        Start,
        Queues,
        Webhooks,
        Topics,
        Send,
        Watch,
        Kill,
        Heal,
        Verdict,
        Copy,
        End
    };
    Q_ENUM(Step)

    /// All outlive it.
    Tour(ClusterMonitor& cluster, Example& example, FaultLab& lab, QObject* parent = nullptr);

    /// Begins at the first step. Starts the example, and the embedded cluster if the example needs it.
    Q_INVOKABLE void start();
    Q_INVOKABLE void skip();
    Q_INVOKABLE void leave();
    /// Something was put on the clipboard.
    Q_INVOKABLE void copied(const QString& text);
    /// The user has sent a message. 0: it was not stored.
    void sent(double seq);

    bool active() const { return active_; }
    bool finished() const { return active_ && step_ == End; }
    int step() const { return step_; }
    static int count() { return End; }
    QString title() const;
    QString text() const;
    QString page() const;
    QVariantMap pageArguments() const;
    bool showsJob() const { return step_ >= Queues && step_ <= Topics; }
    QString iconName() const;
    QString praise() const { return praise_; }
    QString openPage() const { return openPage_; }
    void setOpenPage(const QString& page);

Q_SIGNALS:
    void changed();
    void openPageChanged();
    void entered(); ///< a new step has begun

private:
    void look();
    void enter(int step, const QString& praise);
    bool everywhere(double seq) const;

    ClusterMonitor& cluster_;
    Example& example_;
    FaultLab& lab_;
    bool active_ = false;
    int step_ = Start;
    QString praise_;
    QString openPage_;
    double seq_ = 0; ///< of the message that the user has sent
    // As it was when the step began:
    double term_ = 0;
    QString leader_;
};

} // namespace dsmsg::monitor
