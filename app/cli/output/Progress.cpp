// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/Progress.h"

#include <algorithm>

#include <unistd.h>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

Progress::Progress(Elsewhere elsewhere)
    : elsewhere_(elsewhere)
    , onTerminal_(isTerminal(STDERR_FILENO) && qgetenv("TERM") != "dumb")
{
}

Progress::~Progress()
{
    clear();
}

void Progress::show(const QString& line)
{
    // A stalled terminal must not block the work; this line would soon be out of date anyway.
    if (!takesOutput(STDERR_FILENO))
        return;
    if (onTerminal_) {
        const QByteArray text = line.left(terminalSize(STDERR_FILENO).columns - 1).toUtf8();
        writeTo(STDERR_FILENO, '\r' + text + "\x1b[K");
        shown_ = true;
    } else if (elsewhere_ == Elsewhere::Lines) {
        writeTo(STDERR_FILENO, line.toUtf8() + '\n');
    }
}

void Progress::showShare(quint64 done, quint64 total, const QString& rest)
{
    constexpr int width = 24;
    const double share = total == 0 ? 1.0 : std::min(1.0, double(done) / double(total));
    const int full = int(share * width);
    show(u"[%1%2] %3 %  %4"_s.arg(QString(full, QLatin1Char('#')), QString(width - full, QLatin1Char('.')))
             .arg(int(share * 100), 3)
             .arg(rest));
}

void Progress::clear()
{
    if (shown_)
        writeTo(STDERR_FILENO, "\r\x1b[K");
    shown_ = false;
}

} // namespace dsmsg::cli
