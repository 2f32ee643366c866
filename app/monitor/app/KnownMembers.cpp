// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/app/KnownMembers.h"

#include <QVariant>
#include <algorithm>

namespace dsmsg::monitor {

namespace {
/// For each cluster its name, then its members, separated by spaces; the latest cluster first.
const auto membersKey = QStringLiteral("known_members");
} // namespace

QList<QUrl> KnownMembers::of(const QString& urls) const
{
    QList<QUrl> members;
    const QStringList clusters = store_.value(membersKey).toStringList();
    for (const QString& cluster : clusters) {
        const QStringList words = cluster.split(QLatin1Char(' '));
        if (words.constFirst() != urls)
            continue;
        for (qsizetype i = 1; i < words.size(); ++i)
            members.append(QUrl(words[i]));
    }
    return members;
}

void KnownMembers::note(const QString& urls, const QList<QUrl>& members)
{
    QStringList words;
    for (const QUrl& member : members)
        words.append(member.toString(QUrl::FullyEncoded));
    words.sort(); // the order must not depend on the leader
    words.prepend(urls);
    const QString entry = words.join(QLatin1Char(' '));
    QStringList clusters = store_.value(membersKey).toStringList();
    if (!clusters.isEmpty() && clusters.constFirst() == entry)
        return;
    clusters.removeIf([&](const QString& old) { return old.startsWith(urls + QLatin1Char(' ')); });
    clusters.prepend(entry);
    store_.setValue(membersKey, clusters.mid(0, clustersMax));
}

} // namespace dsmsg::monitor
