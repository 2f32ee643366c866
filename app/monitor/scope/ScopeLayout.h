// SPDX-License-Identifier: GPL-3.0-or-later
//
// Where the scope's nodes are: on a ring, the first on top, wider than high where there is room.
#pragma once

#include <vector>

#include <QLineF>
#include <QPointF>
#include <QSizeF>

namespace dsmsg::monitor {

struct ScopeLayout
{
    std::vector<QPointF> centres;
    QPointF middle;
    double radius = 0; ///< of a disc

    static ScopeLayout discs(int count, QSizeF size);

    /// The visible part of the link from one node to another.
    QLineF link(int from, int to) const;
};

/// Of a point to the segment, and how far along it is, 0 to 1.
struct Nearness
{
    double distance = 0;
    double along = 0;
};
Nearness nearness(QPointF point, const QLineF& segment);

} // namespace dsmsg::monitor
