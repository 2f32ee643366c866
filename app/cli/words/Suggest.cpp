// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/words/Suggest.h"

#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

QString didYouMean(const QString& typed, const QStringList& candidates, const QString& prefix)
{
    const QString best = nearest(typed, candidates);
    return best.isEmpty() ? QString() : filled("; did you mean '%1%2'?", prefix, best);
}

} // namespace dsmsg::cli
