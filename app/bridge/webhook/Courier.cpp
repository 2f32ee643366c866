// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/webhook/Courier.h"

#include <QElapsedTimer>
#include <QHostInfo>

namespace dsmsg::bridge {

namespace {

constexpr qsizetype bytesInFlightMax = qsizetype{64} << 20;
constexpr long idleConnectionsMax = 256;
constexpr Milliseconds restMax{30'000};
constexpr Milliseconds turnMax{5};

qsizetype headBytesOf(const WebhookRequest& request)
{
    constexpr qsizetype copies = 3; // the request itself, and two that libcurl makes
    qsizetype bytes = request.url.size();
    for (const auto& [name, text] : request.headers)
        bytes += name.size() + text.size();
    return copies * bytes;
}

/// The addresses that the rule allows. IPv4 comes first, because a proxy gets only one address.
Addresses allowedOf(Addresses addresses, const AddressRule& rule)
{
    addresses.removeIf([&](const QHostAddress& address) { return !rule.allows(address); });
    std::ranges::stable_sort(addresses, {}, &QHostAddress::protocol);
    return addresses;
}

} // namespace

/// A request in flight. As a QObject it is the context of its timers and lookups, which end with it.
struct Courier::Post : QObject
{
    Post(Courier& courier, QString named, WebhookRequest made, Then told)
        : name(std::move(named))
        , request(std::move(made))
        , then(std::move(told))
        , transfer(request, courier.options_, courier.trust_)
    {
        since.start();
        deadline.setTimerType(Qt::PreciseTimer);
        deadline.setSingleShot(true);
        deadline.start(courier.options_.timeout);
    }

    const QString name;
    const WebhookRequest request;
    Then then;
    Transfer transfer;
    QElapsedTimer since;
    QTimer deadline;
};

Courier::Courier(const WebhookOptions& options)
    : options_(options)
    , trust_(options)
    , resolver_(options.nameServers)
    , sockets_([this](int socket, QSocketNotifier::Type type) { serve(socket, type); })
{
    [[maybe_unused]] static const CURLcode once = curl_global_init(CURL_GLOBAL_DEFAULT);
    alarm_.setSingleShot(true);
    alarm_.setTimerType(Qt::PreciseTimer);
    alarm_.callOnTimeout([this] { act(CURL_SOCKET_TIMEOUT, 0); });
    turn_.callOnTimeout([this] {
        isBehind_ = std::exchange(spent_, {}) >= turnMax;
        if (!isBehind_)
            turn_.stop();
    });
    rest_.setSingleShot(true);
    rest_.callOnTimeout([this] { multi_.reset(); });
}

Courier::~Courier()
{
    for (const QString& name : inFlight())
        abort(name);
}

QStringList Courier::inFlight() const
{
    QStringList names;
    for (const auto& [name, post] : posts_)
        names.append(name);
    return names;
}

bool Courier::isFull() const
{
    return bytes_ >= bytesInFlightMax;
}

void Courier::post(const QString& name, WebhookRequest request, Then then)
{
    rest_.stop();
    bytes_ += headBytesOf(request) + (bodies_[request.body]++ == 0 ? request.body.size() : 0);
    request.body = bodies_.find(request.body).key();
    Post& post = *(posts_[name] = std::make_unique<Post>(*this, name, std::move(request), std::move(then)));
    post.deadline.callOnTimeout(
        &post, [this, &post] { finish(post, post.transfer.reply(CURLE_OPERATION_TIMEDOUT)); },
        Qt::QueuedConnection);
    if (options_.servesEndpoints())
        return lookUpCustomer(post);
    lookUpOwn(post, options_.proxy.isEmpty() ? post.request.receiver : options_.proxy);
}

void Courier::lookUpCustomer(Post& post)
{
    const auto found = [this, &post](const Result<Addresses>& addresses) {
        if (!addresses)
            return failSoon(
                post, Reply::Failure::NoConnection,
                QString::fromStdString("its name cannot be looked up: " + addresses.error().text));
        const Addresses allowed = allowedOf(*addresses, options_.addressRule);
        if (allowed
                .isEmpty()) // one text for both causes, so that it does not tell which internal names exist
            return failSoon(
                post, Reply::Failure::NoConnection,
                QStringLiteral(
                    "it has no public address; correct the url, or ask the operator for allow-networks"));
        if (options_.proxy.isEmpty()) {
            post.transfer.locate(post.request.receiver, allowed);
            return start(post);
        }
        post.transfer.tunnelTo(allowed[(post.request.attempt - 1) % allowed.size()]);
        lookUpOwn(post, options_.proxy);
    };
    resolver_.find(post.request.receiver.host(QUrl::FullyEncoded), &post, found);
}

/// Looks up the host that the operator has configured, by the system's resolver with all its sources. Qt has
/// a bounded pool of threads for that, and makes one lookup of a name at a time.
void Courier::lookUpOwn(Post& post, const QUrl& peer)
{
    if (!QHostAddress(peer.host()).isNull())
        return start(post);
    const auto found = [this, asker = QPointer<QObject>(&post), &post, peer](const QHostInfo& host) {
        if (!asker)
            return;
        if (host.addresses().isEmpty() && options_.proxy.isEmpty())
            return failSoon(post, Reply::Failure::NoConnection, host.errorString());
        if (host.addresses().isEmpty())
            return failSoon(post, Reply::Failure::Proxy, QStringLiteral("the proxy's name has no address"));
        post.transfer.locate(peer, host.addresses());
        start(post);
    };
    QHostInfo::lookupHost(peer.host(), &rest_, found); // another thread reads the context, so it must last
}

void Courier::start(Post& post)
{
    if (!multi_)
        openMulti();
    curl_easy_setopt(post.transfer.handle(), CURLOPT_PRIVATE, &post);
    curl_easy_setopt(post.transfer.handle(), CURLOPT_FORBID_REUSE, long{!isFrequent(post.request.receiver)});
    if (const CURLMcode code = curl_multi_add_handle(multi_.get(), post.transfer.handle()); code != CURLM_OK)
        failSoon(post, Reply::Failure::Other, QLatin1String(curl_multi_strerror(code)));
}

/// Whether to keep the receiver's connection. A rare receiver would evict a useful one, by a linear search.
bool Courier::isFrequent(const QUrl& receiver)
{
    const QString peer = receiver.authority();
    recent_.removeOne(peer);
    recent_.prepend(peer);
    if (recent_.size() <= idleConnectionsMax)
        return true;
    recent_.removeLast();
    return false;
}

void Courier::openMulti()
{
    multi_.reset(curl_multi_init());
    curl_multi_setopt(multi_.get(), CURLMOPT_SOCKETFUNCTION, watchSocket);
    curl_multi_setopt(multi_.get(), CURLMOPT_SOCKETDATA, this);
    curl_multi_setopt(multi_.get(), CURLMOPT_TIMERFUNCTION, setAlarm);
    curl_multi_setopt(multi_.get(), CURLMOPT_TIMERDATA, this);
    curl_multi_setopt(multi_.get(), CURLMOPT_MAX_TOTAL_CONNECTIONS, long{options_.atOnce});
}

int Courier::watchSocket(CURL*, curl_socket_t socket, int what, void* courier, void*)
{
    static_cast<Courier*>(courier)->sockets_.watch(socket,
                                                   {(what & CURL_POLL_IN) != 0, (what & CURL_POLL_OUT) != 0});
    return 0;
}

int Courier::setAlarm(CURLM*, long milliseconds, void* courier)
{
    QTimer& alarm = static_cast<Courier*>(courier)->alarm_;
    milliseconds < 0 ? alarm.stop() : alarm.start(Milliseconds(milliseconds));
    return 0;
}

/// Serves a ready socket, or leaves it to the next turn of the event loop once turnMax is spent. A request to
/// the cluster needs many turns, so hundreds of handshakes in each would let the leases expire.
void Courier::serve(int socket, QSocketNotifier::Type type)
{
    if (spent_ >= turnMax)
        return;
    const Instant begun = SystemClock().now();
    act(socket, type == QSocketNotifier::Read ? CURL_CSELECT_IN : CURL_CSELECT_OUT);
    spent_ += SystemClock().now() - begun;
    if (!turn_.isActive())
        turn_.start(0);
}

void Courier::act(curl_socket_t socket, int events)
{
    if (!multi_)
        return;
    // This limit counts the busy connections, too.
    curl_multi_setopt(multi_.get(), CURLMOPT_MAXCONNECTS, long(posts_.size()) + idleConnectionsMax);
    int count = 0;
    curl_multi_socket_action(multi_.get(), socket, events, &count);
    while (const CURLMsg* ended = curl_multi_info_read(multi_.get(), &count)) {
        Post* post = nullptr;
        curl_easy_getinfo(ended->easy_handle, CURLINFO_PRIVATE, &post);
        finish(*post, post->transfer.reply(ended->data.result));
    }
}

void Courier::failSoon(Post& post, Reply::Failure failure, const QString& why)
{
    QMetaObject::invokeMethod(
        &post, [this, &post, failure, why] { finish(post, {.failure = failure, .why = why}); },
        Qt::QueuedConnection);
}

void Courier::finish(Post& post, Reply reply)
{
    reply.duration = Milliseconds(post.since.elapsed());
    const Then then = std::move(post.then);
    abort(post.name);
    then(reply);
}

bool Courier::abort(const QString& name)
{
    const auto entry = posts_.extract(name);
    if (!entry)
        return false;
    const Post& post = *entry.mapped();
    curl_multi_remove_handle(multi_.get(), post.transfer.handle());
    bytes_ -= headBytesOf(post.request);
    if (const auto body = bodies_.find(post.request.body); --*body == 0) {
        bytes_ -= post.request.body.size();
        bodies_.erase(body);
    }
    if (posts_.empty())
        rest_.start(restMax);
    return true;
}

} // namespace dsmsg::bridge
