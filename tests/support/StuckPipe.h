// SPDX-License-Identifier: GPL-3.0-or-later
//
// A full named pipe with a stalled reader, like a stopped terminal or a collector that hangs. A write to it
// blocks until the test reads.
#pragma once

#include <QByteArray>
#include <QFile>
#include <QString>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace dsmsg::test {

class StuckPipe
{
public:
    explicit StuckPipe(const QString& path)
    {
        const QByteArray name = QFile::encodeName(path);
        if (::mkfifo(name.constData(), 0600) == 0)
            descriptor_ = ::open(name.constData(), O_RDWR | O_NONBLOCK | O_CLOEXEC);
        // A write of up to PIPE_BUF bytes is atomic, so filling the last bytes needs smaller writes.
        for (const std::size_t size : {std::size_t{4096}, std::size_t{1}}) {
            const QByteArray piece(qsizetype(size), '#');
            while (::write(descriptor_, piece.constData(), size) > 0)
                filling_ += qsizetype(size);
        }
    }
    ~StuckPipe() { ::close(descriptor_); }
    StuckPipe(const StuckPipe&) = delete;
    StuckPipe& operator=(const StuckPipe&) = delete;

    bool full() const { return filling_ > 0; }
    /// Returns the data that is in the pipe now.
    QByteArray read()
    {
        char piece[4096];
        QByteArray text;
        for (ssize_t size = 0; (size = ::read(descriptor_, piece, sizeof piece)) > 0;)
            text += QByteArray(piece, size);
        const qsizetype filling = qMin(filling_, text.size());
        filling_ -= filling;
        return text.mid(filling);
    }

private:
    int descriptor_ = -1;
    qsizetype filling_ = 0;
};

} // namespace dsmsg::test
