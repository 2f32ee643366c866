// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rows of a RowModel. Every change reaches the views as an insertion, removal, move or update.
#pragma once

#include <deque>
#include <functional>
#include <initializer_list>
#include <type_traits>
#include <vector>

#include <QSet>

#include "app/monitor/rows/RowModel.h"

namespace dsmsg::monitor {

/// The interface between a RowModel and its rows.
class AnyRows
{
public:
    AnyRows(const AnyRows&) = delete;
    AnyRows& operator=(const AnyRows&) = delete;

    virtual int count() const = 0;
    /// Tells the views that these fields of the rows were changed in place; without `fields`, all of them.
    void changed(int first, int last, std::initializer_list<const char*> fields = {});

protected:
    explicit AnyRows(RowModel& model);
    virtual ~AnyRows();
    virtual QVariant read(int row, int field) const = 0;
    void beginInsert(int at, int count);
    void endInsert();
    void beginRemove(int at, int count);
    void endRemove();
    void beginMove(int from, int to);
    void endMove();
    void beginReset();
    void endReset();

    std::vector<QByteArray> names_; ///< of the fields

private:
    friend class RowModel;
    int fieldOf(const QByteArray& name) const;
    int roleOf(const QByteArray& name) const;

    RowModel& model_;
};

template <class Row>
class Rows final : public AnyRows
{
public:
    /// A field as QML names it, and where it comes from: a member of the row, or a function of it. Positions
    /// and counters become doubles, as QML has no wider numbers.
    struct Field
    {
        template <class Read>
        Field(const char* name, Read read)
            : name(name)
            , read([read](const Row& row) { return toQml(std::invoke(read, row)); })
        {
        }
        const char* name;
        std::function<QVariant(const Row&)> read;
    };

    /// The object must be a member of `model`.
    Rows(RowModel& model, std::initializer_list<Field> fields)
        : AnyRows(model)
    {
        for (const Field& field : fields) {
            names_.push_back(field.name);
            reads_.push_back(field.read);
        }
    }

    int count() const override { return int(rows_.size()); }
    bool empty() const { return rows_.empty(); }
    const std::deque<Row>& all() const { return rows_; }
    auto begin() const { return rows_.begin(); }
    auto end() const { return rows_.end(); }
    const Row& operator[](int at) const { return rows_[std::size_t(at)]; }
    /// A row to change in place. The caller must then call changed().
    Row& edit(int at) { return rows_[std::size_t(at)]; }

    void set(int at, Row row)
    {
        edit(at) = std::move(row);
        changed(at, at);
    }
    void insert(int at, Row row)
    {
        beginInsert(at, 1);
        rows_.insert(rows_.begin() + at, std::move(row));
        endInsert();
    }
    template <class Iterator>
    void insert(int at, Iterator first, Iterator last)
    {
        if (first == last)
            return;
        beginInsert(at, int(last - first));
        rows_.insert(rows_.begin() + at, first, last);
        endInsert();
    }
    void remove(int at, int count = 1)
    {
        if (count <= 0)
            return;
        beginRemove(at, count);
        rows_.erase(rows_.begin() + at, rows_.begin() + at + count);
        endRemove();
    }
    template <class Gone>
    void removeIf(Gone gone)
    {
        for (int end = count(); end > 0;) {
            int at = end;
            while (at > 0 && std::invoke(gone, (*this)[at - 1]))
                --at;
            remove(at, end - at);
            end = at - 1; // skips the row before `at`, which stays
        }
    }
    void clear() { remove(0, count()); }
    /// `to` is the row's index after the move.
    void move(int from, int to)
    {
        if (from == to)
            return;
        beginMove(from, to);
        Row row = std::move(edit(from));
        rows_.erase(rows_.begin() + from);
        rows_.insert(rows_.begin() + to, std::move(row));
        endMove();
    }
    /// Replaces all rows. Use it when the new rows are unrelated to the old ones.
    template <class Other>
    void reset(const Other& rows)
    {
        beginReset();
        rows_.assign(rows.begin(), rows.end());
        endReset();
    }
    /// Applies only the differences: a row whose key stays keeps its identity in the views.
    template <class Wanted, class Key, class Same = std::equal_to<>>
    void become(const Wanted& wanted, Key key, Same same = {})
    {
        QSet<std::decay_t<std::invoke_result_t<Key, const Row&>>> keys;
        for (const Row& row : wanted)
            keys.insert(std::invoke(key, row));
        removeIf([&](const Row& row) { return !keys.contains(std::invoke(key, row)); });
        keys.clear();
        for (const Row& row : rows_)
            keys.insert(std::invoke(key, row));
        int at = 0;
        for (const Row& row : wanted) {
            const auto own = std::invoke(key, row);
            int from = keys.contains(own) ? at : count();
            while (from < count() && std::invoke(key, (*this)[from]) != own)
                ++from;
            if (from == count()) {
                insert(at, row);
            } else {
                move(from, at);
                if (!std::invoke(same, (*this)[at], row))
                    set(at, row);
            }
            ++at;
        }
    }

private:
    template <class Value>
    static QVariant toQml(const Value& value)
    {
        if constexpr (std::is_enum_v<Value>)
            return int(value);
        else if constexpr (std::is_integral_v<Value> && sizeof(Value) > sizeof(int))
            return double(value);
        else if constexpr (std::is_same_v<Value, QVariant>)
            return value;
        else
            return QVariant::fromValue(value);
    }
    QVariant read(int row, int field) const override { return reads_[std::size_t(field)]((*this)[row]); }

    std::deque<Row> rows_;
    std::vector<std::function<QVariant(const Row&)>> reads_;
};

} // namespace dsmsg::monitor
