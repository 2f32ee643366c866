// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/rows/RowModel.h"

#include <algorithm>

#include "app/monitor/rows/Rows.h"

namespace dsmsg::monitor {

namespace {

constexpr int firstRole = Qt::UserRole + 1;
const QByteArray display = "display"; // the role that controls show by default

} // namespace

QVariantMap RowModel::get(int row) const
{
    QVariantMap fields;
    for (int field = 0; row >= 0 && row < count() && field < int(rows_->names_.size()); ++field)
        fields.insert(QString::fromLatin1(rows_->names_[std::size_t(field)]), rows_->read(row, field));
    return fields;
}

void RowModel::retranslate()
{
    if (count() > 0)
        Q_EMIT dataChanged(index(0), index(count() - 1));
}

int RowModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() || rows_ == nullptr ? 0 : rows_->count();
}

QVariant RowModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const int field = role == Qt::DisplayRole ? rows_->fieldOf(display) : role - firstRole;
    return field >= 0 && field < int(rows_->names_.size()) ? rows_->read(index.row(), field) : QVariant();
}

QHash<int, QByteArray> RowModel::roleNames() const
{
    QHash<int, QByteArray> roles;
    for (const QByteArray& name : rows_->names_)
        roles.insert(rows_->roleOf(name), name);
    return roles;
}

AnyRows::AnyRows(RowModel& model)
    : model_(model)
{
    model_.rows_ = this;
}

AnyRows::~AnyRows()
{
    model_.rows_ = nullptr;
}

int AnyRows::fieldOf(const QByteArray& name) const
{
    const auto found = std::find(names_.begin(), names_.end(), name);
    return found == names_.end() ? -1 : int(found - names_.begin());
}

int AnyRows::roleOf(const QByteArray& name) const
{
    return name == display ? int(Qt::DisplayRole) : firstRole + fieldOf(name);
}

void AnyRows::changed(int first, int last, std::initializer_list<const char*> fields)
{
    QList<int> roles;
    for (const char* field : fields)
        roles.append(roleOf(field));
    Q_EMIT model_.dataChanged(model_.index(first), model_.index(last), roles);
}

void AnyRows::beginInsert(int at, int count)
{
    model_.beginInsertRows({}, at, at + count - 1);
}

void AnyRows::endInsert()
{
    model_.endInsertRows();
    Q_EMIT model_.countChanged();
}

void AnyRows::beginRemove(int at, int count)
{
    model_.beginRemoveRows({}, at, at + count - 1);
}

void AnyRows::endRemove()
{
    model_.endRemoveRows();
    Q_EMIT model_.countChanged();
}

void AnyRows::beginMove(int from, int to)
{
    // Qt names the place before the move: one further when the row moves down.
    model_.beginMoveRows({}, from, from, {}, to > from ? to + 1 : to);
}

void AnyRows::endMove()
{
    model_.endMoveRows();
}

void AnyRows::beginReset()
{
    model_.beginResetModel();
}

void AnyRows::endReset()
{
    model_.endResetModel();
    Q_EMIT model_.countChanged();
}

} // namespace dsmsg::monitor
