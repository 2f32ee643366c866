// SPDX-License-Identifier: GPL-3.0-or-later
//
// A client's socket that the calling thread reads and writes itself.
#pragma once

#include <QObject>
#include <optional>

#include "core/net/DirectSocketIo.h"
#include "core/net/clients/ClientSocket.h"

namespace dsmsg::net {

class SecureSocket;

class LocalSocket final : public QObject, public ClientSocket
{
public:
    /// Takes `socket`, which lives in this thread and may hold bytes.
    explicit LocalSocket(QTcpSocket* socket);
    ~LocalSocket() override;

    /// The most bytes that Qt may read ahead of the listener.
    static constexpr qint64 readBufferBytes = 16 * qint64{1024};

    void start(Listener& listener) override;
    std::size_t read(std::span<char> to) override;
    void dropInput() override;
    void acknowledgeNow() override;
    void write(std::string_view bytes) override;
    std::size_t unsent() const override;
    void setStallTime(Milliseconds time) override;
    void endWriting() override;
    void close() override;
    void abort() override;
    void resetWhenClosed() override;
    void passOn(std::string head, const Acceptor::Destination& destination) override;

private:
    bool isOpen() const;
    void setOption(int name, int value);
    void endTls();

    QTcpSocket* socket_;      ///< a child of this object; null after passOn()
    SecureSocket* const tls_; ///< socket_, if that is a SecureSocket; else null
    std::optional<DirectSocketIo> direct_;
};

} // namespace dsmsg::net
