// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <utility>

#include "core/http/Caller.h"
#include "core/http/access/Doorkeeper.h"

namespace dsmsg::http {

/// Goes on with `then` once what is applied here satisfies the wish. It will not in time: 503.
template <class Then>
void whenFresh(const Caller& caller, const replica::ReadBarrier& wish, Then then)
{
    if (!wish.level && wish.minSeq <= caller.gateway().committedSeq())
        return then();
    caller.askThen(wish, [caller, then = std::move(then)](const Result<void>& fresh) {
        if (const auto dismissal = caller.services.door.dismissal(*caller.visitor))
            caller.refuse(*dismissal);
        else if (fresh)
            then();
        else
            caller.refuse({503, fresh.error().text});
    });
}

} // namespace dsmsg::http
