// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/program/LogWriter.h"

#include <cerrno>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>
#include <utility>

#include <poll.h>
#include <unistd.h>

namespace dsmsg::app {

namespace {

QByteArray plainNotice(std::uint64_t lines)
{
    return QByteArray::number(qulonglong{lines}) + " lines are missing here: they could not be written\n";
}

/// A descriptor, and whether its last line was written only in part.
class Output
{
public:
    explicit Output(int descriptor)
        : descriptor_(descriptor)
    {
    }

    /// Writes the whole line. False on a failure: a full disk, a reader that has gone, a closed descriptor.
    bool write(const QByteArray& line)
    {
        const QByteArray text = broken_ ? '\n' + line : line;
        for (qsizetype done = 0; done < text.size();) {
            const ssize_t written =
                ::write(descriptor_, text.constData() + done, std::size_t(text.size() - done));
            if (written >= 0) {
                done += written;
                broken_ = text[done - 1] != '\n';
            } else if (errno == EAGAIN) { // another user of the descriptor made it non-blocking
                pollfd waiting{descriptor_, POLLOUT, 0};
                ::poll(&waiting, 1, -1);
            } else if (errno != EINTR) {
                return false;
            }
        }
        return true;
    }

private:
    const int descriptor_;
    bool broken_ = false;
};

} // namespace

struct LogWriter::Queue
{
    /// A line, or the number of lines that were dropped in its place.
    struct Item
    {
        QByteArray line;
        std::uint64_t dropped = 0;
    };

    Queue(int output, std::size_t most)
        : descriptor(output)
        , bytesMax(most)
    {
    }

    bool dropping() const { return !items.empty() && items.back().dropped > 0; }
    void add(QByteArray line);
    void writeAll();

    const int descriptor;
    const std::size_t bytesMax;
    std::mutex mutex;
    std::condition_variable changed;
    std::deque<Item> items;
    std::size_t bytes = 0; ///< of the lines in `items`
    Notice notice = plainNotice;
    bool writing = false; ///< an item was taken out and is not done
    bool begun = false;   ///< the thread was started
    bool ended = false;
};

void LogWriter::Queue::add(QByteArray line)
{
    // Once lines are dropped, half of the room must be free again: one gap is easier to read than many.
    const std::size_t room = dropping() ? bytesMax / 2 : bytesMax;
    const auto size = std::size_t(line.size());
    if (bytes + size <= room) {
        bytes += size;
        items.push_back({std::move(line), 0});
        return;
    }
    if (!dropping())
        items.emplace_back();
    ++items.back().dropped;
}

/// The body of the writer's thread.
void LogWriter::Queue::writeAll()
{
    Output output(descriptor);
    std::uint64_t missing = 0; // lines since the last that was written
    std::unique_lock lock(mutex);
    while (true) {
        changed.wait(lock, [this] { return ended || !items.empty(); });
        if (items.empty())
            return;
        const Item item = std::move(items.front());
        items.pop_front();
        bytes -= std::size_t(item.line.size());
        writing = true;
        const Notice tell = notice;
        lock.unlock();
        missing += item.dropped;
        if (missing > 0 && output.write(tell(missing)))
            missing = 0;
        if (item.dropped == 0 && (missing > 0 || !output.write(item.line)))
            ++missing;
        lock.lock();
        writing = false;
        changed.notify_all();
    }
}

LogWriter::LogWriter(int descriptor, std::size_t bytesMax)
    : queue_(std::make_shared<Queue>(descriptor, bytesMax))
{
}

LogWriter::~LogWriter()
{
    const std::lock_guard lock(queue_->mutex);
    queue_->ended = true;
    queue_->changed.notify_all();
}

void LogWriter::setNotice(Notice notice)
{
    const std::lock_guard lock(queue_->mutex);
    queue_->notice = std::move(notice);
}

void LogWriter::write(QByteArray line)
{
    {
        const std::lock_guard lock(queue_->mutex);
        queue_->add(std::move(line));
        if (!std::exchange(queue_->begun, true))
            std::thread([queue = queue_] { queue->writeAll(); }).detach();
    }
    queue_->changed.notify_all();
}

bool LogWriter::flush(Milliseconds within)
{
    std::unique_lock lock(queue_->mutex);
    return queue_->changed.wait_for(lock, within,
                                    [this] { return queue_->items.empty() && !queue_->writing; });
}

LogWriter& standardLog()
{
    // Never destroyed: other threads may log until the last moment.
    static auto* const log = new LogWriter(STDERR_FILENO);
    return *log;
}

} // namespace dsmsg::app
