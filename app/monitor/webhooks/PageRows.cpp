// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/webhooks/PageRows.h"

namespace dsmsg::monitor {

PageRows::PageRows(QObject* parent)
    : PolledRows(parent)
    , rows_(*this, {{"entry", std::identity()}})
{
}

void PageRows::begin()
{
    ask(client::Route::named(route_).request(subject_), query_);
}

void PageRows::take(const QVariantMap& answer)
{
    QList<QVariantMap> page;
    const QVariantList list = answer.value(list_).toList();
    for (const QVariant& entry : list)
        page.append(entry.toMap());
    total_ = answer.value(QStringLiteral("count")).toInt();
    refusal_ = 0;
    const auto key = [this](const QVariantMap& entry) { return keyOf(entry); };
    if (held()) {
        updateInPlace(rows_, page, key);
    } else {
        // The next page begins behind the rows that are shown.
        next_ = answer.value(QStringLiteral("next")).toString();
        rows_.become(page, key);
    }
    finish();
}

void PageRows::forget()
{
    rows_.clear();
    total_ = refusal_ = 0;
    next_.clear();
}

bool PageRows::recover(int status)
{
    // The rows of an earlier query, or those that the token may no longer see, must not stay.
    if (!known() || status / 100 == 4)
        forget();
    refusal_ = status;
    return false;
}

QString PageRows::keyOf(const QVariantMap& entry) const
{
    QString key;
    for (const QString& field : keys_)
        key += entry.value(field).toString() + u' ';
    return key;
}

} // namespace dsmsg::monitor
