// SPDX-License-Identifier: GPL-3.0-or-later
//
// A blocking connection to the broker of --broker, as a client of MQTT 5. The first failure is kept, and
// every later call does nothing.
#pragma once

#include <QSslSocket>

#include "app/cli/arguments/CommandLine.h"
#include "app/cli/process/ExitCode.h"
#include "core/mqtt/codec/Packets.h"

namespace dsmsg::cli::mqttParts {

/// Reads the fields of a packet. Beyond its end they are empty, and `truncated` is set.
struct Fields
{
    QByteArrayView rest;
    bool truncated = false;

    QByteArrayView take(qsizetype count);
    quint32 number(int bytes);
    quint32 variableNumber();
    QByteArrayView sized() { return take(number(2)); }
};

QByteArray twoBytes(qsizetype number);
QByteArray sized(const QByteArray& text);

class BrokerLink
{
public:
    struct Packet
    {
        mqtt::Type type;
        quint32 flags;
        Fields fields; ///< valid until the next call of receive()
    };

    /// Connects and logs in.
    explicit BrokerLink(const CommandLine& line);

    void send(mqtt::Type type, const QByteArray& body);
    /// The next packet. None after a second of silence, or a failure. Silence for --timeout is a failure.
    std::optional<Packet> receive();
    void leave();

    void fail(ExitCode code, const char* format, QStringView detail = {});
    bool ok() const { return exitCode_ == ExitCode::Ok; }
    ExitCode exitCode() const { return exitCode_; }

private:
    void prepareTls(const CommandLine& line);
    QByteArray loginOf(const CommandLine& line, const QString& user);
    void awaitAdmission();

    QSslSocket socket_;
    Milliseconds timeout_;
    Milliseconds silence_{0};
    QByteArray input_;
    qsizetype consumed_ = 0; ///< of `input_`
    ExitCode exitCode_ = ExitCode::Ok;
};

} // namespace dsmsg::cli::mqttParts
