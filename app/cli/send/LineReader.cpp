// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/LineReader.h"

#include <cerrno>
#include <cstring>
#include <utility>

#include <sys/stat.h>
#include <unistd.h>

#include <QSocketNotifier>

#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

namespace {

constexpr qsizetype readStep = 256 * 1024;

/// A regular file is always ready to be read; a pipe or a terminal is when poll() says so.
bool mayBlock(int descriptor)
{
    struct stat status
    {
    };
    return ::fstat(descriptor, &status) != 0 || !S_ISREG(status.st_mode);
}

} // namespace

LineReader::LineReader(const QString& path)
    : file_(path)
{
    const bool isStdin = path == "-"_L1;
    const bool opened = isStdin ? file_.open(STDIN_FILENO, QIODevice::ReadOnly | QIODevice::Unbuffered)
                                : file_.open(QIODevice::ReadOnly | QIODevice::Unbuffered);
    if (!opened) {
        problem_ = filled("cannot open %1: %2", path, file_.errorString());
        return;
    }
    if (mayBlock(file_.handle())) {
        notifier_ = std::make_unique<QSocketNotifier>(file_.handle(), QSocketNotifier::Read);
        notifier_->setEnabled(false);
        connect(notifier_.get(), &QSocketNotifier::activated, this, [this] {
            notifier_->setEnabled(false);
            if (readMore())
                Q_EMIT ready();
        });
    }
}

LineReader::~LineReader() = default;

/// Reads once. False: there was nothing after all.
bool LineReader::readMore()
{
    QByteArray piece(readStep, Qt::Uninitialized);
    ssize_t count = 0;
    do
        count = ::read(file_.handle(), piece.data(), std::size_t(readStep));
    while (count < 0 && errno == EINTR);
    if (count < 0 && errno == EAGAIN)
        return false;
    if (count < 0) {
        problem_ = filled("cannot read: %1", QString::fromLocal8Bit(std::strerror(errno)));
        return true;
    }
    const auto text = text_.add({piece.constData(), std::size_t(count)});
    buffer_.remove(0, at_);
    searched_ -= std::exchange(at_, 0);
    if (text)
        buffer_.append(text->data(), qsizetype(text->size()));
    else
        problem_ = QString::fromStdString(text.error().text);
    atEnd_ = count == 0;
    bytesRead_ += count;
    return true;
}

LineReader::Next LineReader::next(QByteArray& line)
{
    for (;;) {
        const qsizetype end = buffer_.indexOf('\n', searched_);
        if (end >= 0 || (atEnd_ && at_ < buffer_.size())) {
            line = buffer_.mid(at_, end < 0 ? -1 : end - at_);
            searched_ = at_ = end < 0 ? buffer_.size() : end + 1;
            if (line.endsWith('\r'))
                line.chop(1);
            return Next::Line;
        }
        searched_ = buffer_.size();
        if (searched_ - at_ > lineBytesMax)
            problem_ = filled("a line is longer than %1 MiB", lineBytesMax >> 20);
        if (!problem_.isEmpty())
            return Next::Failed;
        if (atEnd_)
            return Next::End;
        if (notifier_) {
            notifier_->setEnabled(true);
            return Next::Later;
        }
        readMore();
    }
}

} // namespace dsmsg::cli

#include "app/cli/output/Texts.h"
#include "moc_LineReader.cpp"
