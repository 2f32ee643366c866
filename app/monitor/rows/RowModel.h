// SPDX-License-Identifier: GPL-3.0-or-later
//
// The base of every list that C++ shows to QML. A subclass declares its rows and their fields with a member
// of the type `Rows`, which stores them and notifies the views of changes.
#pragma once

#include <QAbstractListModel>
#include <QVariantMap>
#include <QtQml/qqmlregistration.h>

namespace dsmsg::monitor {

class AnyRows;

class RowModel : public QAbstractListModel
{
    Q_OBJECT
    QML_ANONYMOUS
    Q_PROPERTY(int count READ count NOTIFY countChanged)

public:
    int count() const { return rowCount(); }
    /// The fields of a row by their names; empty: there is no such row.
    Q_INVOKABLE virtual QVariantMap get(int row) const;

    /// Makes the views read all rows again, after a change of language.
    void retranslate();

    int rowCount(const QModelIndex& parent = {}) const final;
    QVariant data(const QModelIndex& index, int role) const final;
    QHash<int, QByteArray> roleNames() const final;

Q_SIGNALS:
    void countChanged();

protected:
    using QAbstractListModel::QAbstractListModel;

private:
    friend class AnyRows;
    const AnyRows* rows_ = nullptr;
};

} // namespace dsmsg::monitor
