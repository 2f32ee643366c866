// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/inbox/PipeReader.h"

#include <algorithm>

#include <poll.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QTimer>

#include "app/cli/output/Console.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/process/ExitCode.h"

namespace dsmsg::cli {

namespace {

constexpr Milliseconds timeout{2000}; ///< for a reader that reads nothing, and may never do so

/// Bytes that were written and not read; none: stdout is no pipe. Some programs use sockets as pipes.
std::optional<int> unreadBytes()
{
    struct stat kind
    {
    };
    int bytes = 0;
    if (fstat(STDOUT_FILENO, &kind) != 0 || !(S_ISFIFO(kind.st_mode) || S_ISSOCK(kind.st_mode)) ||
        ioctl(STDOUT_FILENO, S_ISFIFO(kind.st_mode) ? FIONREAD : TIOCOUTQ, &bytes) != 0)
        return std::nullopt;
    return bytes;
}

bool isClosed()
{
    pollfd output{STDOUT_FILENO, 0, 0};
    return poll(&output, 1, 0) == 1 && (output.revents & (POLLERR | POLLHUP)) != 0;
}

/// Most readers are quick: waits for them up to a millisecond without the event loop.
int unreadSoon()
{
    int bytes = unreadBytes().value_or(0);
    for (int turn = 0; turn < 20 && bytes > 0 && !isClosed(); ++turn) {
        usleep(50);
        bytes = unreadBytes().value_or(0);
    }
    return bytes;
}

} // namespace

bool PipeReader::isThere()
{
    return unreadBytes().has_value();
}

void PipeReader::take(const client::Message& message)
{
    if (isClosed())
        return receiver.hasEnded();
    before_ = std::exchange(seq_, message.seq);
    written_.start();
    if (!begun_.isValid())
        begun_.start();
    if (json_)
        print(messageJson(message));
    else
        print(messageInWords(message, client::Order::Seq));
    look();
}

void PipeReader::look()
{
    const bool taken = unreadSoon() == 0;
    everTook_ = everTook_ || taken;
    // Some programs start to read only after this program has exited.
    const bool waitsForEnd = !endless_ && !everTook_ && begun_.hasExpired(timeout.count());
    if (taken || (waitsForEnd && !isClosed()))
        receiver.wantsNext(before_);
    else if (isClosed() || (hurried_.isValid() && hurried_.hasExpired(timeout.count())))
        receiver.hasEnded();
    else
        QTimer::singleShot(std::clamp<qint64>(written_.elapsed() / 8, 1, 50), this, &PipeReader::look);
}

int PipeReader::end()
{
    if (isClosed())
        print(QByteArray()); // raises SIGPIPE, which ends the program like any filter
    return ExitCode::Ok;
}

} // namespace dsmsg::cli
