// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads another program as a screen reader does: over AT-SPI, on session buses of its own.
#pragma once

#include <QDBusConnection>
#include <QDBusObjectPath>
#include <QProcess>
#include <QStringList>
#include <functional>
#include <optional>

namespace dsmsg::test {

class ScreenReader
{
public:
    /// Something that can be read: a window, a button, a text.
    struct Thing
    {
        QString program; ///< its name on the bus
        QString path;
        QString name;
        QString role;
    };

    /// `environment`: where the buses keep their files, and the display.
    explicit ScreenReader(const QProcessEnvironment& environment);
    ~ScreenReader();

    /// "" when there is no bus.
    QString sessionBus() const { return session_; }
    /// The accessible items of the program with this name, in reading order; empty: none yet.
    QList<Thing> read(const QString& program);
    /// Presses a button, opens a page.
    bool press(const Thing& thing);

private:
    QList<Thing> childrenOf(const Thing& thing);
    bool isShowing(const Thing& thing);
    void walk(const Thing& thing, QList<Thing>& all);
    bool connectToReaders();

    QProcess bus_;
    QString session_;
    std::optional<QDBusConnection> readers_; ///< the bus of accessibility
};

} // namespace dsmsg::test
