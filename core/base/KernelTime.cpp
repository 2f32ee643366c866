// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/KernelTime.h"

#ifdef __linux__
#include <sys/timex.h>
#endif

namespace dsmsg {

std::optional<UnixTime> synchronizedTime()
{
#ifdef __linux__
    timex state{}; // modes is 0: the call only reads
    const int answer = adjtimex(&state);
    if (answer < 0 || answer == TIME_ERROR || (state.status & STA_UNSYNC) != 0)
        return std::nullopt;
    return UnixTime(std::chrono::seconds(state.time.tv_sec));
#else
    return std::nullopt;
#endif
}

} // namespace dsmsg
