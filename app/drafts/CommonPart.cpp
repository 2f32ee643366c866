// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/drafts/CommonPart.h"

#include <algorithm>

namespace dsmsg::drafts {

client::Draft completed(client::Draft draft, const client::Draft& common, const QString& number)
{
    for (QString client::Draft::*name :
         {&client::Draft::sender, &client::Draft::recipient, &client::Draft::key, &client::Draft::group})
        if ((draft.*name).isEmpty())
            draft.*name = common.*name;
    const client::Headers own = draft.headers;
    for (const auto& header : common.headers)
        if (std::ranges::find(own, header.first, &client::Headers::value_type::first) == own.end())
            draft.headers.append(header);
    draft.keepFirst = draft.keepFirst || common.keepFirst;
    if (!draft.ttl)
        draft.ttl = common.ttl;
    if (!draft.priority)
        draft.priority = common.priority;
    if (draft.job.isEmpty())
        draft.job = common.job;
    if (!draft.delay && !draft.at) {
        draft.delay = common.delay;
        draft.at = common.at;
    }
    if (draft.msgId.isEmpty() && !common.msgId.isEmpty())
        draft.msgId = common.msgId + QLatin1Char('-') + number;
    return draft;
}

} // namespace dsmsg::drafts
