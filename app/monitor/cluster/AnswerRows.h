// SPDX-License-Identifier: GPL-3.0-or-later
//
// The list in the answer of a repeated request, such as GET /queues, as rows for a view. Only differences are
// applied, so that nothing moves under the pointer while the list is unchanged. A failed request keeps the
// last rows.
#pragma once

#include <QPointer>
#include <QtQml/qqmlregistration.h>

#include "app/monitor/cluster/ApiCall.h"
#include "app/monitor/rows/Rows.h"

namespace dsmsg::monitor {

class AnswerRows : public dsmsg::monitor::RowModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(dsmsg::monitor::ApiCall* call READ call WRITE setCall NOTIFY sourceChanged REQUIRED)
    Q_PROPERTY(QString list MEMBER list_ NOTIFY sourceChanged REQUIRED) ///< its name in the answer
    Q_PROPERTY(QString key MEMBER key_ NOTIFY sourceChanged REQUIRED)   ///< the field that no two rows share
    Q_PROPERTY(QString filter MEMBER filter_ NOTIFY sourceChanged)      ///< a part of the key, in any case
    /// Set while the pointer is on the rows: answers update their fields, but add or remove no row.
    Q_PROPERTY(bool steady MEMBER steady_ NOTIFY sourceChanged)
    Q_PROPERTY(int total READ total NOTIFY countChanged)  ///< without the filter
    Q_PROPERTY(bool known READ known NOTIFY countChanged) ///< the request has been answered

public:
    explicit AnswerRows(QObject* parent = nullptr);

    Q_INVOKABLE QString keyAt(int row) const;

    ApiCall* call() const { return call_; }
    void setCall(ApiCall* call);
    int total() const { return int(all_.size()); }
    bool known() const { return known_; }

Q_SIGNALS:
    void sourceChanged();

private:
    void take();
    void show();
    void refresh(); ///< the fields only
    QString keyOf(const QVariant& entry) const { return entry.toMap().value(key_).toString(); }

    QPointer<ApiCall> call_;
    QString list_;
    QString key_;
    QString filter_;
    bool steady_ = false;
    QVariantList all_;
    Rows<QVariant> rows_; ///< in the order of the answer
    bool known_ = false;
};

} // namespace dsmsg::monitor
