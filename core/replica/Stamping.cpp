// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Stamping.h"

#include <algorithm>

namespace dsmsg::replica {

namespace {

/// The replicated command has a list of its own: it outlives every change of the other.
messaging::CorrectionMethod methodOf(timesync::CorrectionMethod method)
{
    switch (method) {
    case timesync::CorrectionMethod::Offset:
        return messaging::CorrectionMethod::Offset;
    case timesync::CorrectionMethod::DriftCompensated:
        return messaging::CorrectionMethod::DriftCompensated;
    case timesync::CorrectionMethod::Hybrid:
        break;
    }
    return messaging::CorrectionMethod::Hybrid;
}

} // namespace

messaging::Correction correctionOf(const Draft& draft, Timekeeper& time)
{
    // Far beyond what anybody believes, and what the command can carry.
    constexpr Duration halfWidthMax = std::chrono::hours(24 * 365 * 100);
    messaging::Correction correction;
    if (draft.ts) {
        const timesync::CorrectedTime corrected = time.correct(*draft.ts, draft.clock);
        correction.appliedOffset = corrected.applied;
        correction.halfWidth = corrected.halfWidth;
        correction.method = methodOf(corrected.method);
        correction.verified = corrected.verified;
    } else {
        correction.halfWidth = time.bound();
        correction.verified = true; // the leader's own stamp
    }
    if (correction.halfWidth)
        correction.halfWidth = std::clamp(*correction.halfWidth, Duration::zero(), halfWidthMax);
    return correction;
}

} // namespace dsmsg::replica
