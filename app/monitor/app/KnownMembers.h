// SPDX-License-Identifier: GPL-3.0-or-later
//
// Remembers the members of each cluster, so that the monitor can connect when the given node is down.
#pragma once

#include <QList>
#include <QSettings>
#include <QUrl>

namespace dsmsg::monitor {

class KnownMembers
{
public:
    static constexpr qsizetype clustersMax = 50; ///< those that were seen last

    /// `store` outlives it.
    explicit KnownMembers(QSettings& store)
        : store_(store)
    {
    }
    /// The members of the cluster that the user names by `urls`.
    QList<QUrl> of(const QString& urls) const;
    void note(const QString& urls, const QList<QUrl>& members);

private:
    QSettings& store_;
};

} // namespace dsmsg::monitor
