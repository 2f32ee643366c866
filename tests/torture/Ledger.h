// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compares what the senders of the day were told with what has arrived at the far ends. They all write one
// ledger, whose lines are:
//
//     SECONDS acknowledged FLOW LANE NUMBER
//     SECONDS arrived FLOW LANE NUMBER COPY
//     SECONDS finding TEXT
//
// A lane sends its numbers one after the other. A message may arrive again, but only as the same copy.
#pragma once

#include <QByteArray>
#include <QStringList>
#include <map>

namespace dsmsg::torture {

struct FlowTally
{
    int lanes = 0;
    int acknowledged = 0;
    int arrivedAgain = 0;
    double longestSilenceSeconds = 0; ///< between two acknowledgements of one lane
};

struct LedgerReport
{
    std::map<QByteArray, FlowTally> flows;
    QStringList findings;
};

/// Each of `flows` must have an acknowledgement.
LedgerReport checkLedger(const QByteArray& ledger, const QByteArrayList& flows);

} // namespace dsmsg::torture
