// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/example/ExampleReceiver.h"

#include <QNetworkProxy>
#include <QRegularExpression>
#include <QTcpSocket>
#include <QTimer>

namespace dsmsg::monitor {

namespace {

constexpr qint64 receivedBytesMax = 64 * 1024;
constexpr std::chrono::seconds receivingTimeout{5};
constexpr int receiverFailsEvery = 6;

bool isWholeRequest(const QByteArray& bytes)
{
    static const QRegularExpression length(QStringLiteral(R"(\ncontent-length: *(\d{1,9}))"));
    const qsizetype head = bytes.indexOf("\r\n\r\n");
    if (head < 0)
        return false;
    const int body = length.match(QString::fromLatin1(bytes.first(head).toLower())).captured(1).toInt();
    return bytes.size() >= head + 4 + body;
}

} // namespace

ExampleReceiver::ExampleReceiver()
{
    server_.setProxy(QNetworkProxy::NoProxy);
    server_.listen(QHostAddress::LocalHost);
    connect(&server_, &QTcpServer::newConnection, this, [this] {
        while (QTcpSocket* socket = server_.nextPendingConnection()) {
            socket->setReadBufferSize(receivedBytesMax);
            connect(socket, &QTcpSocket::readyRead, this, [this, socket] { answer(*socket); });
            QTimer::singleShot(receivingTimeout, socket, &QObject::deleteLater);
        }
    });
}

QUrl ExampleReceiver::url() const
{
    return QUrl(QStringLiteral("http://127.0.0.1:%1/payments").arg(server_.serverPort()));
}

void ExampleReceiver::answer(QTcpSocket& socket)
{
    const bool isTooLarge = socket.bytesAvailable() >= receivedBytesMax;
    if (!isTooLarge && !isWholeRequest(socket.peek(receivedBytesMax)))
        return;
    socket.disconnect(this);
    socket.readAll();
    QByteArray status = "200 OK";
    QByteArray body = R"({"booked":true})";
    if (isTooLarge) {
        status = "413 Content Too Large";
        body = R"({"error":"the request is too large"})";
    } else if (++requests_ % receiverFailsEvery == 2) {
        status = "500 Internal Server Error";
        body = R"({"error":"the ledger is locked"})";
    }
    socket.write("HTTP/1.1 " + status + "\r\nContent-Type: application/json\r\nConnection: close\r\n" +
                 "Content-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body);
    socket.disconnectFromHost();
}

} // namespace dsmsg::monitor
