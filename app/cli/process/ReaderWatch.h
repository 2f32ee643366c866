// SPDX-License-Identifier: GPL-3.0-or-later
//
// Notices that the reader of stdout has gone, for commands that may have nothing to print for a long time.
// print() would find out only with the next message.
#pragma once

#include <functional>

#include <QSocketNotifier>

#include <unistd.h>

#include "app/cli/output/Console.h"

namespace dsmsg::cli {

class ReaderWatch
{
public:
    /// `gone` is called once, from the event loop.
    explicit ReaderWatch(std::function<void()> gone = endWithReader)
        : notifier_(STDOUT_FILENO, QSocketNotifier::Exception)
    {
        // poll() reports a broken pipe for any event mask. The requested event, urgent data, never occurs.
        QObject::connect(&notifier_, &QSocketNotifier::activated, &notifier_, [this, gone = std::move(gone)] {
            notifier_.setEnabled(false);
            gone();
        });
    }

private:
    QSocketNotifier notifier_;
};

} // namespace dsmsg::cli
