// SPDX-License-Identifier: GPL-3.0-or-later
//
// A device of the example: a client of MQTT 3.1.1 with a persistent session. It publishes one retained value.
// Beside that topic, "status" says "online", or by its will "offline". When its node is gone or silent, it
// connects to the next.
#pragma once

#include <QTcpSocket>
#include <QUrl>

namespace dsmsg::monitor {

class ExampleDevice : public QObject
{
public:
    enum class Kind
    {
        Sensor, ///< publishes at every beat
        Lamp,   ///< publishes "on" or "off" when that is sent to "set"
        Absent, ///< publishes once, and loses its connection
    };
    struct Plan
    {
        Kind kind = Kind::Sensor;
        QLatin1String topic; ///< the level before the last one names the device
        QByteArray (*valueAt)(int beat) = nullptr;
    };

    /// It begins at the first of `nodes`. An empty `token`: it connects anonymously.
    ExampleDevice(Plan plan, QList<QUrl> nodes, QByteArray token);
    ~ExampleDevice() override;

    void beat(int number);

private:
    void logIn();
    void read();
    void take(quint8 first, const QByteArray& body);
    void publish(const QByteArray& topic, const QByteArray& value);
    void send(quint8 first, const QByteArray& body);
    QByteArray nextPacketId();

    const Plan plan_;
    const QByteArray topic_{plan_.topic.data(), plan_.topic.size()};
    const QByteArray branch_ = topic_.left(topic_.lastIndexOf('/') + 1);
    const QList<QUrl> nodes_;
    const QByteArray token_;
    QByteArray value_;
    QByteArray input_;
    qsizetype connections_ = 0;
    int silentBeats_ = 0;
    int unacknowledged_ = 0;
    int packetId_ = 0;
    bool isAdmitted_ = false;
    bool hasLeft_ = false;
    QTcpSocket socket_;
};

} // namespace dsmsg::monitor
