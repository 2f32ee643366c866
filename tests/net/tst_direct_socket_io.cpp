// SPDX-License-Identifier: GPL-3.0-or-later
//
// Bytes that bypass a socket's buffers never overtake those that went through them.
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

#include "core/net/DirectSocketIo.h"
#include "tests/support/Suite.h"

namespace dsmsg::net {

class TestDirectSocketIo : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QVERIFY(server_.listen(QHostAddress::LocalHost));
        client_.connectToHost(QHostAddress::LocalHost, server_.serverPort());
        QTRY_VERIFY(server_.hasPendingConnections() && client_.state() == QAbstractSocket::ConnectedState);
        socket_.reset(server_.nextPendingConnection());
        ready_ = true;
        taken_.clear();
        direct_.emplace(*socket_,
                        DirectSocketIo::Reader{[this] { return ready_; },
                                               [this](std::string_view bytes) { taken_ += bytes; }});
    }
    void cleanup()
    {
        direct_.reset();
        socket_.reset();
        client_.abort();
        server_.close();
    }

    void whatTheSocketHoldsIsReadFirst()
    {
        ready_ = false;
        client_.write("a");
        QTRY_COMPARE(socket_->bytesAvailable(), 1);
        ready_ = true;
        client_.write("b");
        QTRY_COMPARE(socket_->bytesAvailable(), 2);
        QCOMPARE(socket_->readAll(), "ab");
        client_.write("c");
        QTRY_COMPARE(taken_, "c");
        QCOMPARE(socket_->bytesAvailable(), 0);
    }

    void theSocketHearsOfTheEnd()
    {
        client_.write("last");
        client_.disconnectFromHost();
        QTRY_COMPARE(socket_->state(), QAbstractSocket::UnconnectedState);
        QCOMPARE(taken_, "last");
        QCOMPARE(direct_->send("late"), "late");
    }

    void whatTheSocketHoldsIsWrittenFirst()
    {
        QVERIFY(direct_->send("a").empty());
        socket_->write("b");
        QCOMPARE(direct_->send("c"), "c");
        QTRY_COMPARE(client_.bytesAvailable(), 2);
        QCOMPARE(client_.readAll(), "ab");
    }

    void whatTheKernelDoesNotTakeIsLeft()
    {
        const std::string much(32u << 20, 'x');
        const std::string_view rest = direct_->send(much);
        QVERIFY(!rest.empty() && rest.size() < much.size());
        QTRY_COMPARE(client_.bytesAvailable(), static_cast<qint64>(much.size() - rest.size()));
    }

    void afterItsEndAllGoesThroughTheSocket()
    {
        direct_.reset();
        client_.write("a");
        QTRY_COMPARE(socket_->bytesAvailable(), 1);
    }

    void gatheredPiecesKeepTheirOrder()
    {
        const std::string much(16U << 20, 'x');
        writeGathered(*socket_, std::vector<std::string_view>{"a", much, "b"});
        QVERIFY(socket_->bytesToWrite() > 0);
        writeGathered(*socket_, std::vector<std::string_view>{"c", "d"});
        QTRY_COMPARE(client_.bytesAvailable(), static_cast<qint64>(much.size() + 4));
        QVERIFY(client_.readAll().toStdString() == "a" + much + "bcd");
    }

private:
    QTcpServer server_;
    QTcpSocket client_;
    std::unique_ptr<QTcpSocket> socket_;
    std::optional<DirectSocketIo> direct_;
    bool ready_ = true;
    std::string taken_;
};

} // namespace dsmsg::net

DSMSG_SUITE(dsmsg::net::TestDirectSocketIo)
#include "tst_direct_socket_io.moc"
