// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/monitor/window/ScreenReader.h"

#include <QDBusArgument>
#include <QDBusMessage>
#include <QTest>

#include "tests/support/Timeout.h"

namespace dsmsg::test {

namespace {

const auto accessible = QStringLiteral("org.a11y.atspi.Accessible");
const ScreenReader::Thing everything{
    QStringLiteral("org.a11y.atspi.Registry"), QStringLiteral("/org/a11y/atspi/accessible/root"), {}, {}};

QVariant ask(const QDBusConnection& bus, const ScreenReader::Thing& thing, const QString& interface,
             const QString& method, const QVariantList& arguments = {})
{
    QDBusMessage call = QDBusMessage::createMethodCall(thing.program, thing.path, interface, method);
    call.setArguments(arguments);
    const QDBusMessage answer = bus.call(call);
    return answer.type() == QDBusMessage::ReplyMessage ? answer.arguments().value(0) : QVariant();
}

} // namespace

ScreenReader::ScreenReader(const QProcessEnvironment& environment)
{
    bus_.setProcessEnvironment(environment);
    bus_.start(QStringLiteral("dbus-daemon"),
               {QStringLiteral("--session"), QStringLiteral("--nofork"), QStringLiteral("--print-address")});
    if (QTest::qWaitFor([this] { return bus_.canReadLine(); }, patienceMs))
        session_ = QString::fromUtf8(bus_.readLine()).trimmed();
}

/// The services that the bus has started end with the bus.
ScreenReader::~ScreenReader()
{
    readers_.reset();
    QDBusConnection::disconnectFromBus(QStringLiteral("readers"));
    QDBusConnection::disconnectFromBus(QStringLiteral("session"));
    bus_.terminate();
    bus_.waitForFinished();
}

bool ScreenReader::connectToReaders()
{
    if (readers_)
        return true;
    const auto session = QDBusConnection::connectToBus(session_, QStringLiteral("session"));
    const QString address =
        ask(session, {QStringLiteral("org.a11y.Bus"), QStringLiteral("/org/a11y/bus"), {}, {}},
            QStringLiteral("org.a11y.Bus"), QStringLiteral("GetAddress"))
            .toString();
    if (!address.isEmpty())
        readers_ = QDBusConnection::connectToBus(address, QStringLiteral("readers"));
    return readers_ && readers_->isConnected();
}

QList<ScreenReader::Thing> ScreenReader::childrenOf(const Thing& thing)
{
    QList<Thing> children;
    const QVariant answer = ask(*readers_, thing, accessible, QStringLiteral("GetChildren"));
    if (!answer.canConvert<QDBusArgument>())
        return children;
    const auto list = answer.value<QDBusArgument>();
    list.beginArray();
    while (!list.atEnd()) {
        Thing child;
        QDBusObjectPath path;
        list.beginStructure();
        list >> child.program >> path;
        list.endStructure();
        child.path = path.path();
        child.name = ask(*readers_, child, QStringLiteral("org.freedesktop.DBus.Properties"),
                         QStringLiteral("Get"), {accessible, QStringLiteral("Name")})
                         .value<QDBusVariant>()
                         .variant()
                         .toString();
        child.role = ask(*readers_, child, accessible, QStringLiteral("GetRoleName")).toString();
        children.append(child);
    }
    list.endArray();
    return children;
}

/// Hidden items are in the accessibility tree too, but a screen reader skips them.
bool ScreenReader::isShowing(const Thing& thing)
{
    constexpr quint32 showing = 1u << 25; // ATSPI_STATE_SHOWING
    const QVariant states = ask(*readers_, thing, accessible, QStringLiteral("GetState"));
    return (qdbus_cast<QList<quint32>>(states).value(0) & showing) != 0;
}

void ScreenReader::walk(const Thing& thing, QList<Thing>& all)
{
    for (const Thing& child : childrenOf(thing)) {
        if (!isShowing(child))
            continue;
        all.append(child);
        walk(child, all);
    }
}

QList<ScreenReader::Thing> ScreenReader::read(const QString& program)
{
    QList<Thing> all;
    if (!connectToReaders())
        return all;
    for (const Thing& one : childrenOf(everything)) {
        if (one.name == program)
            walk(one, all);
    }
    return all;
}

bool ScreenReader::press(const Thing& thing)
{
    return ask(*readers_, thing, QStringLiteral("org.a11y.atspi.Action"), QStringLiteral("DoAction"), {0})
        .toBool();
}

} // namespace dsmsg::test
