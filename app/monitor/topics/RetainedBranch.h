// SPDX-License-Identifier: GPL-3.0-or-later
//
// Deletes the retained values of a topic and of all below it, in two steps: count() lists them in the
// cluster, and remove() deletes exactly those. So the user agrees to a true number.
#pragma once

#include <QStringList>
#include <QtQml/qqmlregistration.h>

#include "app/monitor/cluster/ApiCall.h"

namespace dsmsg::monitor {

class RetainedBranch : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(
        dsmsg::monitor::ClusterMonitor* cluster READ cluster WRITE setCluster NOTIFY clusterChanged REQUIRED)
    Q_PROPERTY(bool busy READ busy NOTIFY busyChanged)

public:
    explicit RetainedBranch(QObject* parent = nullptr);

    Q_INVOKABLE void count(const QString& branch);
    Q_INVOKABLE void remove();

    ClusterMonitor* cluster() const { return listing_.cluster(); }
    void setCluster(ClusterMonitor* cluster);
    bool busy() const { return listing_.busy() || removing_.busy(); }

Q_SIGNALS:
    void clusterChanged();
    void busyChanged();
    void counted(const QString& branch, int count, const QString& error);
    void removed(int count, const QString& error);

private:
    void list(const QString& from);
    void takeListed();
    void takeRemoved();

    ApiCall listing_;
    ApiCall removing_;
    QString branch_;
    QStringList topics_;
    int removed_ = 0; ///< of topics_, from the first
};

} // namespace dsmsg::monitor
