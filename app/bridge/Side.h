// SPDX-License-Identifier: GPL-3.0-or-later
//
// The base of Target and Source. The external system records which cluster a bridge serves: the claim. A
// bridge that is configured with another cluster finds the claim, and waits (ClaimWatch.h).
#pragma once

#include <optional>
#include <utility>

#include <QList>
#include <QString>

#include "core/base/Result.h"

namespace dsmsg::bridge {

struct Claim
{
    QString clusterId; ///< empty: the bridge serves none yet
    QString sign{};    ///< changes with each move of the position, and with each renewal
};

/// Messages that the bridge will never transfer.
struct Loss
{
    quint64 count = 1; ///< 1 if the number is unknown
    QString text;      ///< what has happened, without a full stop
};

class Side
{
public:
    virtual ~Side() = default;

    /// Connects, and reads the claim. It changes nothing, and disturbs no bridge that runs.
    virtual Result<Claim> claim() = 0;
    /// Shows that the bridge still runs, even when it is idle. The side must be open.
    virtual Result<void> renewClaim() = 0;
    virtual void close() = 0;

    /// Returns the losses found since the last call.
    QList<Loss> takeLosses() { return std::exchange(losses_, {}); }

protected:
    void lose(Loss loss) { losses_.append(std::move(loss)); }

private:
    QList<Loss> losses_;
};

} // namespace dsmsg::bridge
