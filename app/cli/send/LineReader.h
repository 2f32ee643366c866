// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lines of a file or of stdin, as they come, without ever blocking: what feeds stdin may be slow, and
// meanwhile answers must be heard. One line and one reading ahead are kept, no more.
#pragma once

#include <memory>

#include <QByteArray>
#include <QFile>
#include <QObject>

#include "core/base/PlainText.h"

class QSocketNotifier;

namespace dsmsg::cli {

class LineReader : public QObject
{
    Q_OBJECT

public:
    static constexpr qsizetype lineBytesMax = 96 << 20; ///< the largest payload in base64 fits

    enum class Next
    {
        Line,
        Later, ///< ready() will tell
        End,
        Failed, ///< problem() says why
    };

    /// `path`: "-" is stdin.
    explicit LineReader(const QString& path);
    ~LineReader() override;

    /// The next line without its end, converted to UTF-8 if the input is UTF-16; a last line needs no end.
    Next next(QByteArray& line);
    QString problem() const { return problem_; }
    qint64 bytesRead() const { return bytesRead_; }

Q_SIGNALS:
    void ready();

private:
    bool readMore();

    QFile file_;
    std::unique_ptr<QSocketNotifier> notifier_;
    PlainTextPieces text_;
    QByteArray buffer_;
    qsizetype at_ = 0;       ///< where the next line begins
    qsizetype searched_ = 0; ///< no end of that line before here
    bool atEnd_ = false;
    QString problem_;
    qint64 bytesRead_ = 0;
};

} // namespace dsmsg::cli
