// SPDX-License-Identifier: GPL-3.0-or-later
//
// The last good answer of a repeated request, without the messages in it. QML converts all of a map that it
// reads, and a payload of a megabyte would block the window meanwhile. The result and the progress of a job
// become texts, with their numbers as the worker wrote them.
#pragma once

#include <QPointer>
#include <QtQml/qqmlregistration.h>

#include "app/monitor/cluster/ApiCall.h"

namespace dsmsg::monitor {

class AnswerFacts : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(dsmsg::monitor::ApiCall* call READ call WRITE setCall NOTIFY sourceChanged REQUIRED)
    Q_PROPERTY(QString member MEMBER member_ NOTIFY sourceChanged) ///< of the answer; "": all of it
    Q_PROPERTY(QVariantMap facts READ facts NOTIFY factsChanged)
    Q_PROPERTY(bool known READ known NOTIFY factsChanged)

public:
    using QObject::QObject;

    ApiCall* call() const { return call_; }
    void setCall(ApiCall* call);
    QVariantMap facts() const { return facts_; }
    bool known() const { return !facts_.isEmpty(); }

Q_SIGNALS:
    void sourceChanged();
    void factsChanged();

private:
    void take();

    QPointer<ApiCall> call_;
    QString member_;
    QVariantMap facts_;
};

} // namespace dsmsg::monitor
