// SPDX-License-Identifier: GPL-3.0-or-later
//
// A window of at most 2 000 rows on the log of a cluster, in rising order of position. What is added at one
// end pushes rows out at the other, so that a log of any length can be walked through, or watched for days,
// in the same memory. Rows come, go and change one by one; only another question resets the model.
#pragma once

#include <QtQml/qqmlregistration.h>

#include "app/monitor/messages/MessageRow.h"
#include "app/monitor/rows/Rows.h"

namespace dsmsg::monitor {

class MessageModel : public dsmsg::monitor::RowModel
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("MessageBrowser.rows")
    /// The positions at both ends, in the present order; 0: there is no row.
    Q_PROPERTY(double first READ first NOTIFY edgesChanged)
    Q_PROPERTY(double last READ last NOTIFY edgesChanged)

public:
    static constexpr int capacity = 2000;
    explicit MessageModel(QObject* parent = nullptr);

    double first() const { return rows_.empty() ? 0 : double(row(0).number(order_)); }
    double last() const { return rows_.empty() ? 0 : double(row(count() - 1).number(order_)); }
    const MessageRow& row(int at) const { return rows_[at]; }

    void setOrder(client::Order order) { order_ = order; }
    /// Another question: everything goes, these come. The newest `capacity` are taken.
    void replace(const QList<MessageRow>& rows);
    /// Newer ones at the end, older ones in front; what is there already, or out of order, is left out. Both
    /// return how many rows were pushed out at the other end.
    int append(const QList<MessageRow>& rows);
    int prepend(const QList<MessageRow>& rows);
    /// Newer figures of rows that are there, found by seq.
    void update(const QList<MessageRow>& rows);

    /// The first row beyond `seq` without a delivery seq that should have one: because so many are delivered,
    /// or because it is older than `ts`. Null: none.
    const MessageRow* undeliveredAfter(quint64 seq, quint64 delivered, double ts) const;

    /// The most frequent senders and recipients of these rows, at most six.
    Q_INVOKABLE QStringList senders() const { return frequent(&MessageRow::sender); }
    Q_INVOKABLE QStringList recipients() const { return frequent(&MessageRow::recipient); }
    Q_INVOKABLE int rowOfSeq(double seq) const; ///< -1: not in the window
    QVariantMap get(int row) const override;    ///< what the drawer needs at once

Q_SIGNALS:
    void edgesChanged();

private:
    QStringList frequent(QString MessageRow::*name) const;

    Rows<MessageRow> rows_;
    client::Order order_ = client::Order::Seq;
};

/// The rows of `model`, with the fields that a line of a list shows.
Rows<MessageRow> messageLines(RowModel& model);
/// A row as QML gets it: by the names of the API in camel case, with its times in seconds.
QVariantMap toMap(const MessageRow& row);

} // namespace dsmsg::monitor
