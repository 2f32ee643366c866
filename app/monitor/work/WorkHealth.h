// SPDX-License-Identifier: GPL-3.0-or-later
//
// Says in one sentence whether the work is being done, from plain values. The result is good only if the
// leader has judged all of it.
#pragma once

#include "app/monitor/work/WorkConcerns.h"

namespace dsmsg::monitor::work {

struct Sentence
{
    QString text;
    VerdictSeverity severity = VerdictSeverity::Neutral;
    bool isAboutCluster = false; ///< it names a trouble of the nodes or limits
    bool operator==(const Sentence&) const = default;
};

struct Health : Sentence
{
    QList<Concern> concerns;
};

Health judge(const View& view);

/// Joins both sentences for a line that may be cut off: the more severe one comes first.
Sentence headline(const Sentence& cluster, const Sentence& work);

} // namespace dsmsg::monitor::work
