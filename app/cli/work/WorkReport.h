// SPDX-License-Identifier: GPL-3.0-or-later
//
// The output of `dsmsg work`. A script can get a JSON line for each message, and a terminal gets a line of
// text for each. Otherwise only failures are printed.
#pragma once

#include <QElapsedTimer>

#include "app/cli/process/UserCommand.h"
#include "core/client/QueueJob.h"

namespace dsmsg::cli {

class WorkReport
{
public:
    struct Line
    {
        client::Message message;
        quint32 attempt = 0;
        Milliseconds elapsed{0};
        UserCommand::End end;
        client::QueueResult::Do asked = client::QueueResult::Do::Done;
        bool unanswered = false; ///< the worker stopped before a node had confirmed the result
    };

    explicit WorkReport(bool json);

    void show(const Line& line, const client::QueueOutcome& outcome);
    /// Prints the total of each outcome.
    void finish() const;

private:
    const bool json_;
    const bool toPerson_;
    QElapsedTimer clock_;
    quint64 done_ = 0;
    quint64 again_ = 0;
    quint64 dead_ = 0;
    quint64 returned_ = 0;
    quint64 lost_ = 0;
    quint64 cancelled_ = 0;
    quint64 unanswered_ = 0;
};

} // namespace dsmsg::cli
