// SPDX-License-Identifier: GPL-3.0-or-later
//
// How `dsmsg` writes: text on stdout, complaints on stderr, colours only where a person looks. Whatever came
// from other people (names, payloads) goes through printable() first, or a message could drive the reader's
// terminal.
#pragma once

#include <vector>

#include <QList>
#include <QString>
#include <QStringList>

#include "app/program/Printable.h"

namespace dsmsg::cli {

/// Written and flushed when it returns; where that fails, the program ends: by SIGPIPE when nobody reads any
/// more, with Interrupted when it is told to stop while the reader is stalled, else with OutputLost.
void print(const QString& line);
void print(const QByteArray& line);
/// Ends the program by SIGPIPE, as any filter does when its output is closed.
[[noreturn]] void endWithReader();
/// Prints an error on stderr, after the program's name. It hides tokens: a misplaced argument may be one.
void complain(const QString& line);

/// Writes `text`, and waits for a stalled reader until the command is told to stop. Returns 0 or an errno:
/// ECANCELED after a stop signal, else the error of the write.
int writeTo(int stream, const QByteArray& text);
/// Whether the stream can be written without blocking.
bool takesOutput(int stream);

/// Of a file descriptor.
bool isTerminal(int descriptor);
struct TerminalSize
{
    int columns = 80;
    int rows = 24;
};
/// 80 x 24 when it is not known.
TerminalSize terminalSize(int descriptor);

enum class Style
{
    Plain,
    Bold,
    Faint,
    Good,
    Bad
};
/// `text` in a style; unchanged when stdout is no terminal or NO_COLOR is set.
QString styled(const QString& text, Style style);

using app::printable;
/// Marks the place where a text is truncated.
inline constexpr QStringView cutMark = u"[…]";
/// At most the first `charactersMax` of `text`, and then cutMark.
QString shortened(const QString& text, qsizetype charactersMax);
/// Prints `text`. If it has a cutMark, stderr says so, and that `whole` shows the rest.
void printShortened(const QString& text, const char* whole = "--json");
/// 12345678 as "12 345 678".
QString grouped(quint64 number);
/// "1 attempt", "2 attempts"
QString attemptsInWords(quint64 count);

/// Columns as wide as their widest cell; numbers to the right.
class Table
{
public:
    struct Cell
    {
        QString text;
        Style style = Style::Plain;
    };
    struct Column
    {
        const char* title = "";
        bool isNumber = false;
    };

    explicit Table(QList<Column> columns);
    /// As many cells as columns, or fewer.
    void addRow(QList<Cell> cells);
    QStringList lines() const;

private:
    QList<Column> columns_;
    std::vector<QList<Cell>> rows_;
};

/// The lines of a table without the columns that are empty in every row.
QStringList filledColumns(const QList<Table::Column>& columns, const QList<QStringList>& rows);

} // namespace dsmsg::cli

// A QList may move these as bytes, so no member may point into itself, as a std::string does.
Q_DECLARE_TYPEINFO(dsmsg::cli::Table::Cell, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(dsmsg::cli::Table::Column, Q_RELOCATABLE_TYPE);
