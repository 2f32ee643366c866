// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/HttpConnection.h"

#include <QTimer>
#include <algorithm>
#include <array>

namespace dsmsg::http {

namespace {

constexpr std::size_t readChunk = 16 * 1024;
constexpr std::chrono::milliseconds restTime{50};
constexpr std::size_t restsMax = 20; ///< the longest pause in units of restTime; it matches Retry-After

std::chrono::steady_clock::time_point clockNow()
{
    return std::chrono::steady_clock::now();
}

} // namespace

HttpConnection::HttpConnection(std::uint64_t id, std::unique_ptr<net::ClientSocket> socket,
                               net::ClientOrigin origin, const HttpLimits& limits, ConnectionOwner& owner,
                               const Clock& clock, Now now)
    : id_(id)
    , socket_(std::move(socket))
    , origin_(std::move(origin))
    , limits_(limits)
    , owner_(owner)
    , clock_(clock)
    , party_{0, qHash(origin_.address)}
    , framer_(limits)
    , bodyShare_(owner.bodyBudget())
    , lastActivity_(now)
{
}

void HttpConnection::start(bool isStopping)
{
    isStopping_ = isStopping;
    socket_->start(*this);
}

bool HttpConnection::takesBytes() const
{
    return takesRequests() || (streams() && !resting_ && !held_);
}

void HttpConnection::bytesArrived(std::string_view bytes)
{
    received(bytes);
    readable();
}

void HttpConnection::written()
{
    lastActivity_ = clockNow();
    writeOnLater();
    if (state_ == State::Streaming)
        stream_->drained();
    finishIfDone();
    if (paused_ && !full())
        resumeLater();
}

bool HttpConnection::full() const
{
    return exchanges_.size() >= limits_.pipelinedMax || heldBytes() >= limits_.writeBufferBytesMax;
}

bool HttpConnection::takesRequests() const
{
    return state_ == State::Open && !full() && !upgrading_ && !awaitsTurn_ && !resting_;
}

void HttpConnection::readable()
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
        socket_->acknowledgeNow();
}

/// False: nothing was there.
bool HttpConnection::readSome()
{
    std::array<char, readChunk> chunk;
    const std::size_t count = socket_->read(chunk);
    if (count == 0)
        return false;
    received({chunk.data(), count});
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
            bodyShare_.setAccount(owner_.accountOf(framer_.credential()));
            // Only bytes that have arrived count, so a client cannot hold the budget by announcing a length.
            if (framer_.readingBody() && !bodyShare_.resize(framer_.body(input_).size()))
                return refuse({503, "this node is reading too many large requests; retry later"});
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
    Framing framing = framingOfRequest();
    framing.keepAlive = framing.keepAlive && !isStopping_;
    const bool last = !framing.keepAlive;
    upgrading_ = framer_.asksForWebSocket();
    const std::uint64_t number = open(std::move(framing));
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
    exchanges_.back().isDispensable = framer_.head().starts_with("GET ");
    lastCredential_ = framer_.credential();
    owner_.requested(*this, number, framer_.head(), body);
    endRequest();
}

/// Frees the body of the current request.
void HttpConnection::endRequest()
{
    framer_.next(input_);
    bodyShare_.release();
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
            .secure = origin_.secure};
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
    endRequest();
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
                readable();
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
        endRequest();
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
    // Bytes that a client sent before it left are still processed, even if reading was paused.
    const bool drains = streams() && (held_ || resumePosted_);
    state_ = State::Closed;
    while (drains && readSome()) {
    }
    if (drains && !input_.empty())
        stream_->received(input_.view());
    dropExchanges();
    // Kept until this object goes: the stream itself may be the caller.
    if (stream_)
        stream_->ended();
    owner_.closed(*this);
}

} // namespace dsmsg::http
