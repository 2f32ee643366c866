// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/HttpConnection.h"

#include <QHostAddress>
#include <QNetworkProxy>
#include <QTimer>
#include <array>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "core/net/MaybeTls.h"
#include "core/net/TlsIdentity.h"

namespace dsmsg::http {

namespace {

constexpr std::size_t readChunk = 16 * 1024;
constexpr qint64 socketBufferMax = 16 * 1024;
constexpr std::chrono::milliseconds restTime{50};
constexpr std::size_t restsMax = 20; ///< in a row: as long as Retry-After asks for

std::chrono::steady_clock::time_point clockNow()
{
    return std::chrono::steady_clock::now();
}

/// A client may hold the end of a request back until everything before it is acknowledged, as Qt's does. The
/// kernel would take 40 ms for that.
void acknowledgeNow(const QTcpSocket& socket)
{
    const int now = 1;
    ::setsockopt(static_cast<int>(socket.socketDescriptor()), IPPROTO_TCP, TCP_QUICKACK, &now, sizeof now);
}

} // namespace

HttpConnection::HttpConnection(std::uint64_t id, QTcpSocket* socket, const HttpLimits& limits,
                               ConnectionOwner& owner, const Clock& clock, Now now)
    : id_(id)
    , socket_(socket)
    , tls_(qobject_cast<net::SecureSocket*>(socket))
    , direct_(*socket, {[this] { return takesRequests() || (streams() && !resting_); },
                        [this](std::string_view bytes) {
                            received(bytes);
                            read();
                        }})
    , secure_(net::isEncrypted(*socket))
    , isNode_(net::provesNode(*socket))
    , limits_(limits)
    , owner_(owner)
    , clock_(clock)
    , party_{0, qHash(socket->peerAddress())}
    , framer_(limits)
    , lastActivity_(now)
{
    socket_->setParent(this);
    socket_->setProxy(QNetworkProxy::NoProxy);
    socket_->setReadBufferSize(socketBufferMax);
    connect(socket_, &QTcpSocket::readyRead, this, &HttpConnection::read);
    connect(socket_, &QTcpSocket::disconnected, this, &HttpConnection::disconnected);
    const auto written = [this] {
        lastActivity_ = clockNow();
        writeOnLater();
        if (state_ == State::Streaming)
            stream_->drained();
        finishIfDone();
        if (paused_ && !full())
            resumeLater();
    };
    connect(socket_, &QTcpSocket::bytesWritten, this, written);
    if (const auto* secure = qobject_cast<QSslSocket*>(socket_))
        connect(secure, &QSslSocket::encryptedBytesWritten, this, written);
}

void HttpConnection::start()
{
    if (socket_->state() != QAbstractSocket::ConnectedState)
        disconnected();
    else
        read();
}

QHostAddress HttpConnection::address() const
{
    return socket_->peerAddress();
}

bool HttpConnection::full() const
{
    return exchanges_.size() >= limits_.pipelinedMax || heldBytes() >= limits_.writeBufferBytesMax;
}

bool HttpConnection::takesRequests() const
{
    return state_ == State::Open && !full() && !upgrading_ && !awaitsTurn_ && !resting_;
}

void HttpConnection::read()
{
    if (state_ == State::Streaming)
        return hear();
    if (upgrading_ || awaitsTurn_)
        return;
    if (state_ != State::Open)
        return dropInput();
    do
        process();
    while (takesRequests() && readSome());
    paused_ = state_ == State::Open && full();
    if (state_ == State::Open && !input_.empty())
        acknowledgeNow(*socket_);
}

qint64 HttpConnection::take(char* to, qint64 most)
{
    return tls_ != nullptr ? tls_->readPlain(to, most) : socket_->read(to, most);
}

void HttpConnection::put(std::string_view bytes)
{
    if (tls_ != nullptr)
        tls_->writePlain(bytes);
    else
        socket_->write(bytes.data(), static_cast<qint64>(bytes.size()));
}

/// False: nothing was there.
bool HttpConnection::readSome()
{
    std::array<char, readChunk> chunk;
    const qint64 count = take(chunk.data(), chunk.size());
    if (count <= 0)
        return false;
    received({chunk.data(), static_cast<std::size_t>(count)});
    return true;
}

void HttpConnection::received(std::string_view bytes)
{
    arrived_ = clock_.now();
    input_.compact();
    input_.append(bytes);
    lastActivity_ = clockNow();
}

/// Takes every complete request out of the input, as far as the bounds allow.
void HttpConnection::process()
{
    while (!input_.empty() && takesRequests()) {
        switch (framer_.advance(input_)) {
        case RequestFramer::Step::NeedMore:
            noteHeadProgress();
            continueIfExpected();
            return;
        case RequestFramer::Step::Refused:
            refuse(framer_.refusal());
            return;
        case RequestFramer::Step::Complete:
            requestSince_.reset();
            inBody_ = continueSent_ = false;
            if (beginTurn())
                carryOut();
        }
    }
}

bool HttpConnection::beginTurn()
{
    if (!awaitsTurn_)
        party_.account = owner_.accountOf(framer_.credential());
    if (owner_.admission().begin(party_, front::FairAdmission::costOf(framer_.body(input_).size()), *this))
        awaitsTurn_.reset();
    else if (!awaitsTurn_)
        awaitsTurn_ = clockNow();
    return !awaitsTurn_;
}

void HttpConnection::enter()
{
    if (!awaitsTurn_ || state_ != State::Open || !beginTurn())
        return;
    carryOut();
    resumeLater();
}

/// Takes the complete request, and returns the number under which it is answered.
std::uint64_t HttpConnection::takeRequest()
{
    const bool last = !framer_.keepAlive();
    upgrading_ = framer_.asksForWebSocket();
    const std::uint64_t number = open(framingOfRequest());
    if (last)
        state_ = State::Finishing;
    return number;
}

void HttpConnection::carryOut()
{
    const std::uint64_t number = takeRequest();
    const std::string_view body = framer_.body(input_);
    exchanges_.back().cost = front::FairAdmission::costOf(body.size());
    exchanges_.back().since = clockNow();
    exchanges_.back().party = party_;
    owner_.requested(*this, number, framer_.head(), body);
    framer_.next(input_);
}

/// A request that has begun must end its head, then its body, in time.
void HttpConnection::noteHeadProgress()
{
    if (!requestSince_ || inBody_ != framer_.readingBody())
        requestSince_ = lastActivity_;
    inBody_ = framer_.readingBody();
}

Framing HttpConnection::framingOfRequest() const
{
    return {.head = framer_.isHead(),
            .keepAlive = framer_.keepAlive(),
            .http10 = framer_.http10(),
            .origin = framer_.origin(),
            .eventSource = framer_.isEventSource(),
            .secure = secure_};
}

std::uint64_t HttpConnection::open(Framing framing)
{
    exchanges_.push_back({std::move(framing), std::nullopt, {}, nullptr, 0, {}});
    return firstNumber_ + exchanges_.size() - 1;
}

/// Answers in its turn, then closes: after a framing error nobody knows where the next request begins.
void HttpConnection::refuse(const Refusal& refusal)
{
    Framing framing = framingOfRequest();
    framing.keepAlive = false;
    const std::uint64_t number = open(std::move(framing));
    state_ = State::Finishing;
    refused_ = true;
    requestSince_.reset();
    answer(number, refusalResponse(refusal));
    dropInput();
}

void HttpConnection::rest(std::size_t refused)
{
    if (std::exchange(resting_, true))
        return;
    QTimer::singleShot(restTime * std::clamp<std::size_t>(refused, 1, restsMax), this, [this] {
        resting_ = false;
        resumeLater();
    });
}

/// Never at once: the caller may be in the middle of process().
void HttpConnection::resumeLater()
{
    if (resumePosted_)
        return;
    resumePosted_ = true;
    QMetaObject::invokeMethod(
        this,
        [this] {
            resumePosted_ = paused_ = false;
            if (state_ == State::Open || state_ == State::Streaming)
                read();
        },
        Qt::QueuedConnection);
}

void HttpConnection::expire(Now now)
{
    const auto quiet = now - lastActivity_;
    switch (state_) {
    case State::Closed:
        return;
    case State::Streaming:
        if (unsent() != 0 && quiet > limits_.stallTimeMax)
            abort();
        return;
    case State::Lingering:
        if (quiet > limits_.lingerTimeMax)
            abort();
        return;
    case State::Finishing:
    case State::Open:
        break;
    }
    if (state_ == State::Open && requestSince_ && !paused_ &&
        now - *requestSince_ > (inBody_ ? limits_.bodyTimeMax : limits_.headerTimeMax)) {
        refuse({408, inBody_ ? "the body did not arrive in time" : "the headers did not arrive in time"});
        return;
    }
    if (awaitsTurn_ && now - *awaitsTurn_ > limits_.turnTimeMax) {
        awaitsTurn_.reset();
        const std::uint64_t number = takeRequest();
        framer_.next(input_);
        answer(number, owner_.overloaded());
        return resumeLater();
    }
    // Answers that are due come from the node, which bounds its own time; the client is not to blame for
    // them.
    const bool waitsForNode = !exchanges_.empty() && unsent() == 0;
    if (quiet > limits_.idleTimeMax && !waitsForNode)
        abort();
}

void HttpConnection::abort()
{
    if (state_ != State::Closed)
        socket_->abort();
    disconnected();
}

void HttpConnection::dropExchanges()
{
    for (const Exchange& exchange : std::exchange(exchanges_, {}))
        owner_.admission().drop(exchange.party, exchange.cost);
}

void HttpConnection::disconnected()
{
    if (state_ == State::Closed)
        return;
    state_ = State::Closed;
    dropExchanges();
    // Kept until this object goes: the stream itself may be the caller.
    if (stream_)
        stream_->ended();
    owner_.closed(*this);
}

} // namespace dsmsg::http
