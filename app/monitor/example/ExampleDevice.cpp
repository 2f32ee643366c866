// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/example/ExampleDevice.h"

#include <QNetworkProxy>

#include "core/mqtt/codec/Packets.h"

namespace dsmsg::monitor {

namespace {

constexpr int silentBeatsMax = 3;
constexpr int deviceKeepAliveSeconds = 30;

constexpr quint8 firstByteOf(mqtt::Type type, int flags = 0)
{
    return static_cast<quint8>(static_cast<int>(type) << 4 | flags);
}

QByteArray mqttNumber(qsizetype number)
{
    return QByteArray(1, static_cast<char>(number >> 8)).append(static_cast<char>(number));
}

QByteArray mqttText(const QByteArray& text)
{
    return mqttNumber(text.size()) + text;
}

} // namespace

ExampleDevice::ExampleDevice(Plan plan, QList<QUrl> nodes, QByteArray token)
    : plan_(plan)
    , nodes_(std::move(nodes))
    , token_(std::move(token))
{
    socket_.setProxy(QNetworkProxy::NoProxy);
    connect(&socket_, &QTcpSocket::connected, this, &ExampleDevice::logIn);
    connect(&socket_, &QTcpSocket::readyRead, this, &ExampleDevice::read);
}

ExampleDevice::~ExampleDevice()
{
    socket_.disconnect(this);
    socket_.abort();
}

void ExampleDevice::beat(int number)
{
    if (hasLeft_)
        return;
    if (plan_.kind == Kind::Sensor || value_.isEmpty())
        value_ = plan_.valueAt(number);
    if (socket_.state() == QAbstractSocket::UnconnectedState || ++silentBeats_ > silentBeatsMax) {
        socket_.abort();
        input_.clear();
        silentBeats_ = unacknowledged_ = 0;
        isAdmitted_ = false;
        const QUrl& node = nodes_.at(connections_++ % nodes_.size());
        socket_.connectToHost(node.host(), static_cast<quint16>(node.port(80)));
    } else if (isAdmitted_ && plan_.kind == Kind::Sensor) {
        publish(topic_, value_);
    } else if (isAdmitted_) {
        send(firstByteOf(mqtt::Type::PingReq), {});
    }
}

void ExampleDevice::logIn()
{
    constexpr int retainedWillOfQos1 = 0x2C;
    constexpr int userAndPassword = 0xC0;
    const QByteArray id = "example-" + branch_.chopped(1).split('/').constLast();
    QByteArray body = mqttText("MQTT");
    body += static_cast<char>(mqtt::Version::V311);
    body += static_cast<char>(retainedWillOfQos1 | (token_.isEmpty() ? 0 : userAndPassword));
    body += mqttNumber(deviceKeepAliveSeconds) + mqttText(id);
    body += mqttText(branch_ + "status") + mqttText("offline");
    if (!token_.isEmpty())
        body += mqttText(id) + mqttText(token_);
    send(firstByteOf(mqtt::Type::Connect), body);
}

/// Handles all complete packets. Each has a type byte, its length in digits of seven bits, and a body.
void ExampleDevice::read()
{
    silentBeats_ = 0;
    input_ += socket_.readAll();
    for (qsizetype digit = 1, length = 0; digit < input_.size() && digit <= 4; ++digit) {
        length |= qsizetype{input_.at(digit) & 0x7F} << (7 * (digit - 1));
        if ((input_.at(digit) & 0x80) != 0)
            continue;
        if (input_.size() <= digit + length)
            return;
        take(static_cast<quint8>(input_.at(0)), input_.mid(digit + 1, length));
        input_.remove(0, digit + 1 + length);
        digit = length = 0;
    }
}

void ExampleDevice::take(quint8 first, const QByteArray& body)
{
    const auto type = static_cast<mqtt::Type>(first >> 4);
    const QByteArray commands = mqttText(branch_ + "set");
    if (type == mqtt::Type::ConnAck && body.endsWith('\0')) {
        isAdmitted_ = true;
        if (plan_.kind != Kind::Sensor)
            send(firstByteOf(mqtt::Type::Subscribe, 2), nextPacketId() + commands + '\0');
        publish(branch_ + "status", "online");
        publish(topic_, value_);
    } else if (type == mqtt::Type::PubAck && --unacknowledged_ == 0 && plan_.kind == Kind::Absent) {
        hasLeft_ = true;
        socket_.abort();
    } else if (type == mqtt::Type::Publish && plan_.kind == Kind::Lamp) {
        // A string that was sent over HTTP has its quotes.
        const QByteArray command = body.mid(commands.size()).replace('"', "").trimmed();
        if (command == "on" || command == "off") {
            value_ = command;
            publish(topic_, value_);
        }
    }
}

void ExampleDevice::publish(const QByteArray& topic, const QByteArray& value)
{
    constexpr int retainedOfQos1 = 3;
    ++unacknowledged_;
    send(firstByteOf(mqtt::Type::Publish, retainedOfQos1), mqttText(topic) + nextPacketId() + value);
}

void ExampleDevice::send(quint8 first, const QByteArray& body)
{
    QByteArray packet(1, static_cast<char>(first));
    qsizetype length = body.size();
    for (; length > 0x7F; length >>= 7)
        packet += static_cast<char>(length | 0x80);
    socket_.write(packet + static_cast<char>(length) + body);
}

QByteArray ExampleDevice::nextPacketId()
{
    packetId_ = packetId_ % 0xFFFF + 1;
    return mqttNumber(packetId_);
}

} // namespace dsmsg::monitor
