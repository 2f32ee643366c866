// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/clients/SocketThread.h"

#include <QTcpSocket>

#include "core/base/EpollDispatcher.h"
#include "core/net/clients/LocalSocket.h"

namespace dsmsg::net {

/// A proxy for a socket that lives in the worker's thread.
class SocketThread::Remote final : public ClientSocket
{
public:
    Remote(SocketThread& thread, std::uint64_t id)
        : thread_(thread)
        , id_(id)
    {
        thread_.sockets_.emplace(id_, this);
    }
    ~Remote() override
    {
        thread_.sockets_.erase(id_);
        call(SocketCall::Destroy);
    }

    void happened(SocketEvent event, std::uint64_t number, std::string_view bytes)
    {
        if (hasEnded_)
            return;
        switch (event) {
        case SocketEvent::Arrived:
            return arrived(bytes);
        case SocketEvent::Written:
            unsent_ -= number;
            return listener_->written();
        case SocketEvent::Disconnected:
            hasEnded_ = true;
            return listener_->disconnected();
        }
    }

    void start(Listener& listener) override
    {
        listener_ = &listener;
        call(SocketCall::Start);
    }

    std::size_t read(std::span<char> to) override
    {
        const std::size_t count = unread_.copy(to.data(), to.size());
        unread_.erase(0, count);
        if (count > 0 && unread_.empty())
            unread_.shrink_to_fit();
        noteUsed(count);
        return count;
    }

    void dropInput() override { noteUsed(std::exchange(unread_, {}).size()); }
    void acknowledgeNow() override { call(SocketCall::AcknowledgeNow); }

    void write(std::string_view bytes) override
    {
        unsent_ += bytes.size();
        call(SocketCall::Write, 0, bytes);
    }

    std::size_t unsent() const override { return unsent_; }
    void setStallTime(Milliseconds time) override
    {
        call(SocketCall::SetStallTime, static_cast<std::uint64_t>(time.count()));
    }
    void endWriting() override { call(SocketCall::EndWriting); }
    void close() override { call(SocketCall::Close); }
    void resetWhenClosed() override { call(SocketCall::ResetWhenClosed); }

    void abort() override
    {
        hasEnded_ = true;
        call(SocketCall::Abort);
    }

    void passOn(std::string head, const Acceptor::Destination& destination) override
    {
        hasEnded_ = true;
        thread_.calls_.flush();
        QMetaObject::invokeMethod(thread_.worker_,
                                  [worker = thread_.worker_, id = id_, head = std::move(head), &destination] {
                                      worker->passOn(id, head, destination);
                                  });
    }

private:
    void call(SocketCall kind, std::uint64_t number = 0, std::string_view bytes = {})
    {
        thread_.calls_.add(id_, kind, number, bytes);
    }

    void arrived(std::string_view bytes)
    {
        if (unread_.empty() && listener_->takesBytes()) {
            noteUsed(bytes.size());
            return listener_->bytesArrived(bytes);
        }
        unread_ += bytes;
        listener_->readable();
    }

    void noteUsed(std::size_t bytes)
    {
        used_ += bytes;
        if (used_ >= SocketWorker::unreadBytesMax / 4)
            call(SocketCall::Read, std::exchange(used_, 0));
    }

    SocketThread& thread_;
    const std::uint64_t id_;
    Listener* listener_ = nullptr;
    std::string unread_;
    std::size_t used_ = 0; ///< bytes consumed, and not yet reported to the worker
    std::size_t unsent_ = 0;
    bool hasEnded_ = false;
};

SocketThread::SocketThread()
    : worker_(new SocketWorker(*this,
                               [this](const auto& event, std::string_view bytes) { happened(event, bytes); }))
    , calls_(*worker_,
             [worker = worker_](const auto& call, std::string_view bytes) { worker->carryOut(call, bytes); })
{
    thread_.setObjectName(QStringLiteral("dsmsg-socket"));
    thread_.setEventDispatcher(new EpollDispatcher);
    worker_->moveToThread(&thread_);
    connect(&thread_, &QThread::finished, worker_, &QObject::deleteLater);
    thread_.start();
}

SocketThread::~SocketThread()
{
    calls_.flush();
    QMetaObject::invokeMethod(worker_, [this] { thread_.quit(); });
    thread_.wait();
}

std::unique_ptr<ClientSocket> SocketThread::adopt(QTcpSocket* socket)
{
    socket->setReadBufferSize(LocalSocket::readBufferBytes);
    socket->moveToThread(&thread_);
    QMetaObject::invokeMethod(worker_,
                              [worker = worker_, id = ++lastId_, socket] { worker->adopt(id, socket); });
    return std::make_unique<Remote>(*this, lastId_);
}

void SocketThread::happened(const Outbound<SocketEvent>::Note& event, std::string_view bytes)
{
    if (const auto found = sockets_.find(event.socket); found != sockets_.end())
        found->second->happened(event.kind, event.number, bytes);
}

SocketThreads::SocketThreads(int count)
{
    for (int i = 0; i < count; ++i)
        threads_.push_back(std::make_unique<SocketThread>());
}

std::unique_ptr<ClientSocket> SocketThreads::adopt(QTcpSocket* socket)
{
    if (threads_.empty())
        return std::make_unique<LocalSocket>(socket);
    return (*std::ranges::min_element(threads_, {}, &SocketThread::socketCount))->adopt(socket);
}

} // namespace dsmsg::net
