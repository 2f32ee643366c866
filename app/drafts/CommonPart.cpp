// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/drafts/CommonPart.h"

#include <algorithm>

namespace dsmsg::drafts {

namespace {

void complete(client::JobOptions& job, const client::JobOptions& common)
{
    using Options = client::JobOptions;
    for (QString Options::*label : {&Options::name, &Options::ref, &Options::summary, &Options::flow}) {
        if ((job.*label).isEmpty())
            job.*label = common.*label;
    }
    if (job.unique.isEmpty()) {
        job.unique = common.unique;
        job.replace = job.replace || common.replace;
        job.uniqueFor = std::max(job.uniqueFor, common.uniqueFor);
    }
    job.failFast = job.failFast || common.failFast;
    if (job.after.isEmpty() && !common.after.isEmpty()) {
        job.after = common.after;
        job.afterFailure = common.afterFailure;
    }
    if (!job.attempts)
        job.attempts = common.attempts;
    if (!job.backoff)
        job.backoff = common.backoff;
    if (!job.maxTime)
        job.maxTime = common.maxTime;
}

} // namespace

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
    complete(draft.job, common.job);
    if (!draft.delay && !draft.at) {
        draft.delay = common.delay;
        draft.at = common.at;
    }
    if (draft.msgId.isEmpty() && !common.msgId.isEmpty())
        draft.msgId = common.msgId + QLatin1Char('-') + number;
    return draft;
}

} // namespace dsmsg::drafts
