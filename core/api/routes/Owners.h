// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the routes about tokens and about orphans share.
#pragma once

#include "core/api/Caller.h"
#include "core/api/Failures.h"
#include "core/api/json/OkJson.h"

namespace dsmsg::api {

/// `write` adds the members of the answer.
template <class Write>
void answerWithOwners(const Caller& caller, replica::FindOwners request, Write write)
{
    caller.ask(std::move(request), [write](const replica::FindOwners::Answer& page) {
        if (!page)
            return errorResponse(page.error());
        OkJson json;
        write(json, *page);
        return json.finish();
    });
}

} // namespace dsmsg::api
