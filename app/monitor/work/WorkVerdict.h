// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether the work is being done, in one sentence, from plain values. It is called good only if everything
// could be seen.
#pragma once

#include "app/monitor/work/WorkConcerns.h"

namespace dsmsg::monitor::work {

struct Sentence
{
    QString text;
    VerdictSeverity severity = VerdictSeverity::Neutral;
    bool operator==(const Sentence&) const = default;
};

struct Verdict : Sentence
{
    QList<Concern> concerns;
};

Verdict judge(const View& view);

/// Both verdicts for a line that may be cut off: the worse one comes first.
Sentence headline(const Sentence& cluster, const Sentence& work);

} // namespace dsmsg::monitor::work
