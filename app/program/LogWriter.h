// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes the log of a program in a thread of its own. The reader of the log may stall (a stopped terminal, a
// collector that hangs), and a write then blocks for ever. That must not happen to a thread with other work.
#pragma once

#include <QByteArray>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>

#include "core/base/Clock.h"

namespace dsmsg::app {

class LogWriter
{
public:
    /// Makes the line that replaces dropped lines. Called in the writer's thread.
    using Notice = std::function<QByteArray(std::uint64_t lines)>;

    /// At most `bytesMax` are buffered; further lines are dropped and counted.
    explicit LogWriter(int descriptor, std::size_t bytesMax = std::size_t{1} << 20);
    /// Does not wait for pending writes: call flush() first.
    ~LogWriter();
    LogWriter(const LogWriter&) = delete;
    LogWriter& operator=(const LogWriter&) = delete;

    void setNotice(Notice notice);
    /// `line` with its newline. Any thread; never waits for the reader.
    void write(QByteArray line);
    /// Waits until all lines are written or have failed; false when that took longer than `within`.
    bool flush(Milliseconds within);

private:
    struct Queue;
    const std::shared_ptr<Queue> queue_; ///< shared with the thread, which may block in a write for ever
};

/// The log of this process, on stderr. It lives as long as the process.
LogWriter& standardLog();
/// How long an exiting process waits for its last log lines to be written.
constexpr Milliseconds lastWordsMax{1000};

} // namespace dsmsg::app
