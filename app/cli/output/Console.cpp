// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/Console.h"

#include <algorithm>
#include <cerrno>
#include <climits>
#include <csignal>
#include <cstdlib>
#include <cstring>

#include <poll.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <QRegularExpression>

#include "app/cli/output/Texts.h"
#include "app/cli/process/ExitCode.h"
#include "core/client/Access.h"

namespace dsmsg::cli {

namespace {

QByteArray escape(Style style)
{
    switch (style) {
    case Style::Plain:
        return "";
    case Style::Bold:
        return "\x1b[1m";
    case Style::Faint:
        return "\x1b[2m";
    case Style::Good:
        return "\x1b[32m";
    case Style::Bad:
        return "\x1b[31m";
    }
    return "";
}

/// Whether a stop signal is pending that the command handles itself (StopSignal).
bool isToldToStop()
{
    sigset_t waiting;
    return sigpending(&waiting) == 0 &&
           (sigismember(&waiting, SIGINT) == 1 || sigismember(&waiting, SIGTERM) == 1 ||
            sigismember(&waiting, SIGHUP) == 1);
}

/// Waits until the stream is writable. False: its reader is stalled, and the command was told to stop.
bool awaitReader(int stream)
{
    constexpr int lookEveryMs = 100;
    pollfd reader{stream, POLLOUT, 0};
    while (true) {
        const int ready = poll(&reader, 1, lookEveryMs);
        if (ready > 0 || (ready < 0 && errno != EINTR))
            return true; // the write will report the error
        if (isToldToStop())
            return false;
    }
}

} // namespace

int writeTo(int stream, const QByteArray& text)
{
    for (qsizetype done = 0; done < text.size();) {
        if (!awaitReader(stream))
            return ECANCELED;
        // A writable pipe takes this much without blocking.
        const auto size = std::min<std::size_t>(std::size_t(text.size() - done), PIPE_BUF);
        const ssize_t written = write(stream, text.constData() + done, size);
        if (written >= 0)
            done += written;
        else if (errno != EINTR && errno != EAGAIN)
            return errno;
    }
    return 0;
}

bool takesOutput(int stream)
{
    pollfd reader{stream, POLLOUT, 0};
    return poll(&reader, 1, 0) != 0;
}

void endWithReader()
{
    std::signal(SIGPIPE, SIG_DFL); // Qt ignores it, for its sockets
    std::raise(SIGPIPE);
    std::_Exit(ExitCode::OutputLost); // the parent process has blocked the signal
}

void print(const QByteArray& line)
{
    const int problem = writeTo(STDOUT_FILENO, line + '\n');
    if (problem == 0)
        return;
    if (problem == ECANCELED)
        std::_Exit(ExitCode::Interrupted);
    if (problem == EPIPE)
        endWithReader();
    complain(filled("cannot write to stdout: %1", QString::fromLocal8Bit(std::strerror(problem))));
    std::_Exit(ExitCode::OutputLost);
}

void print(const QString& line)
{
    print(line.toUtf8());
}

void complain(const QString& line)
{
    writeTo(STDERR_FILENO, "dsmsg: " + client::withoutTokens(line).toUtf8() + '\n');
}

bool isTerminal(int descriptor)
{
    return isatty(descriptor) == 1;
}

TerminalSize terminalSize(int descriptor)
{
    winsize window{};
    if (ioctl(descriptor, TIOCGWINSZ, &window) != 0 || window.ws_col == 0 || window.ws_row == 0)
        return {};
    return {window.ws_col, window.ws_row};
}

QString styled(const QString& text, Style style)
{
    static const bool coloured =
        isTerminal(STDOUT_FILENO) && qEnvironmentVariableIsEmpty("NO_COLOR") && qgetenv("TERM") != "dumb";
    if (!coloured || style == Style::Plain)
        return text;
    return QString::fromLatin1(escape(style)) + text + u"\x1b[0m"_s;
}

QString shortened(const QString& text, qsizetype charactersMax)
{
    if (text.size() <= charactersMax)
        return text;
    return text.first(charactersMax - (text[charactersMax].isLowSurrogate() ? 1 : 0)).append(cutMark);
}

void printShortened(const QString& text, const char* whole)
{
    print(text);
    if (text.contains(cutMark))
        complain(filled("%1 marks a shortened text; %2 prints it whole", cutMark.toString(), whole));
}

QString grouped(quint64 number)
{
    QString digits = QString::number(number);
    for (qsizetype at = digits.size() - 3; at > 0; at -= 3)
        digits.insert(at, QLatin1Char(' '));
    return digits;
}

QString attemptsInWords(quint64 count)
{
    return count == 1 ? u"1 attempt"_s : filled("%1 attempts", count);
}

Table::Table(QList<Column> columns)
    : columns_(std::move(columns))
{
}

void Table::addRow(QList<Cell> cells)
{
    rows_.push_back(std::move(cells));
}

QStringList Table::lines() const
{
    std::vector<qsizetype> widths;
    for (qsizetype column = 0; column < columns_.size(); ++column) {
        qsizetype width = QString::fromUtf8(columns_[column].title).size();
        for (const auto& row : rows_)
            width = std::max(width, row.value(column).text.size());
        widths.push_back(width);
    }
    const auto line = [&](const QList<Cell>& cells) {
        QString text;
        for (qsizetype column = 0; column < cells.size(); ++column) {
            const Cell& cell = cells[column];
            const QString gap(widths[std::size_t(column)] - cell.text.size(), QLatin1Char(' '));
            const QString shown = styled(cell.text, cell.style);
            const bool isLast = column + 1 == cells.size();
            text += columns_[column].isNumber ? gap + shown : isLast ? shown : shown + gap;
            if (!isLast)
                text += "  "_L1;
        }
        return text;
    };
    QList<Cell> header;
    for (const Column& column : columns_)
        header.append({QString::fromUtf8(column.title), Style::Faint});
    QStringList result{line(header)};
    for (const auto& row : rows_)
        result.append(line(row));
    return result;
}

QStringList filledColumns(const QList<Table::Column>& columns, const QList<QStringList>& rows)
{
    QList<Table::Column> titles;
    std::vector<qsizetype> shown;
    for (qsizetype column = 0; column < columns.size(); ++column) {
        if (std::ranges::all_of(rows, [column](const QStringList& row) { return row[column].isEmpty(); }))
            continue;
        titles.append(columns[column]);
        shown.push_back(column);
    }
    Table table(titles);
    for (const QStringList& row : rows) {
        QList<Table::Cell> cells;
        for (const qsizetype column : shown)
            cells.append({row[column]});
        table.addRow(cells);
    }
    return table.lines();
}

} // namespace dsmsg::cli
