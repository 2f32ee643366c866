// SPDX-License-Identifier: GPL-3.0-or-later
//
// Who reaches whom: a cell for each direction of each pair of nodes, row by row, what faults do to it and
// whether the receiving node really hears the other. Row is who speaks, column who listens.
#pragma once

#include <vector>

#include <QtQml/qqmlregistration.h>

#include "app/monitor/lab/FaultKinds.h"
#include "app/monitor/rows/Rows.h"

namespace dsmsg::monitor {

class LinkMatrix : public dsmsg::monitor::RowModel
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("FaultLab.links")
    Q_PROPERTY(QStringList names READ names NOTIFY shapeChanged) ///< of rows and columns
    Q_PROPERTY(int size READ size NOTIFY shapeChanged)
    Q_PROPERTY(int cutCount READ cutCount NOTIFY cellsChanged) ///< directions that faults cut

public:
    enum State
    {
        Self,
        Open,
        Cut,     ///< by a fault
        Lossy,   ///< by a fault
        Slow,    ///< by a fault
        Silent,  ///< no fault is known, but the listener does not hear the speaker
        Unknown, ///< the listener cannot be asked
    };
    Q_ENUM(State)
    /// A node as the cluster's picture shows it.
    struct Node
    {
        QString name;
        QString url;
        bool heardFrom = false; ///< it answers, so that `hears` counts
        QStringList hears;      ///< names of the peers that it hears
        QList<Fault> faults;
    };
    struct Cell
    {
        int at = 0; ///< index of the cell
        State state = Unknown;
        double delayMs = 0;
        double loss = 0;
        QStringList cutBy;
        bool operator==(const Cell&) const = default;
    };
    explicit LinkMatrix(QObject* parent = nullptr);

    void update(const QList<Node>& nodes);
    const Cell& cell(int from, int to) const { return cells_[at(from, to)]; }
    Q_INVOKABLE bool isCut(const QString& from, const QString& to) const;

    QStringList names() const { return names_; }
    int size() const { return static_cast<int>(names_.size()); }
    int cutCount() const;
Q_SIGNALS:
    void shapeChanged();
    void cellsChanged();

private:
    static Cell work(const Node& speaker, const Node& listener);
    QString textOf(const Cell& cell) const;
    int at(int from, int to) const { return from * size() + to; }
    const QString& from(const Cell& cell) const { return names_[cell.at / size()]; }
    const QString& to(const Cell& cell) const { return names_[cell.at % size()]; }

    QStringList names_;
    Rows<Cell> cells_;
};

} // namespace dsmsg::monitor
