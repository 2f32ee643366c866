// SPDX-License-Identifier: MIT
#include "core/base/HostAddresses.h"

#include <algorithm>
#include <mutex>
#include <system_error>
#include <thread>

#include <netdb.h>
#include <sys/socket.h>

namespace dsmsg {

namespace {

constexpr std::size_t hostsMax = 256; ///< the most hosts whose addresses a client remembers
constexpr Milliseconds clientTimeout{5000};

/// The distinct addresses that getaddrinfo() finds for the host, as text; empty if it fails.
std::vector<std::string> resolve(const std::string& host, int flags)
{
    addrinfo hints{};
    hints.ai_family = AF_UNSPEC;
    hints.ai_socktype = SOCK_STREAM;
    hints.ai_flags = flags;
    addrinfo* all = nullptr;
    std::vector<std::string> addresses;
    if (::getaddrinfo(host.c_str(), nullptr, &hints, &all) != 0)
        return addresses;
    for (const addrinfo* one = all; one != nullptr; one = one->ai_next) {
        char text[NI_MAXHOST];
        const int failed =
            ::getnameinfo(one->ai_addr, one->ai_addrlen, text, sizeof text, nullptr, 0, NI_NUMERICHOST);
        if (failed == 0 && std::ranges::count(addresses, text) == 0)
            addresses.emplace_back(text);
    }
    ::freeaddrinfo(all);
    return addresses;
}

/// Whether the address is a loopback one. Such an address never changes.
bool isLoopback(const std::string& address)
{
    return address == "::1" || address.starts_with("127.");
}

} // namespace

std::vector<std::string> lookUpHost(const std::string& host)
{
    return resolve(host, AI_ADDRCONFIG);
}

struct HostAddresses::Link
{
    std::mutex mutex;
    HostAddresses* owner;
};

HostAddresses::HostAddresses(std::string host, HostLookup lookup)
    : host_(std::move(host))
    , lookup_(std::move(lookup))
    , link_(std::make_shared<Link>())
    , addresses_(resolve(host_, AI_NUMERICHOST))
    , numeric_(!addresses_.empty())
    , timeout_(this)
{
    link_->owner = this;
    timeout_.setSingleShot(true);
    connect(&timeout_, &QTimer::timeout, this, &HostAddresses::finish);
}

HostAddresses::~HostAddresses()
{
    const std::lock_guard lock(link_->mutex);
    link_->owner = nullptr;
}

void HostAddresses::refresh(Milliseconds timeout, std::function<void()> done)
{
    done_ = std::move(done);
    timeout_.start(numeric_ ? Milliseconds(0) : timeout);
    if (!numeric_ && !looking_)
        look();
}

void HostAddresses::look()
{
    looking_ = true;
    try {
        std::thread([link = link_, lookup = lookup_, host = host_] {
            std::vector<std::string> addresses = lookup(host);
            const std::lock_guard lock(link->mutex);
            if (HostAddresses* const owner = link->owner)
                QMetaObject::invokeMethod(
                    owner, [owner, addresses = std::move(addresses)] { owner->found(addresses); },
                    Qt::QueuedConnection);
        }).detach();
    } catch (const std::system_error&) {
        looking_ = false; // no thread could be started; the caller times out, and the next call retries
    }
}

void HostAddresses::found(std::vector<std::string> addresses)
{
    looking_ = false;
    if (!addresses.empty()) {
        // The address that answered last is most likely to answer again.
        if (const auto last = std::ranges::find(addresses, current()); last != addresses.end())
            std::rotate(addresses.begin(), last, last + 1);
        addresses_ = std::move(addresses);
        untried_ = addresses_.size() - 1;
    }
    finish();
}

void HostAddresses::finish()
{
    timeout_.stop();
    if (const auto done = std::exchange(done_, {}))
        done();
}

bool HostAddresses::moveOn()
{
    if (untried_ == 0)
        return false;
    --untried_;
    std::rotate(addresses_.begin(), addresses_.begin() + 1, addresses_.end());
    return true;
}

QUrl MovedHosts::locate(const QUrl& url) const
{
    const auto host = hosts_.find(url.host());
    const std::string address = host == hosts_.end() ? std::string() : host->second->current();
    // A loopback host keeps its name, so that Qt tries both addresses of "localhost"; a node may use either.
    if (address.empty() || isLoopback(address))
        return url;
    QUrl located = url;
    located.setHost(QString::fromStdString(address));
    return located;
}

void MovedHosts::notReached(const QUrl& url)
{
    if (hosts_.size() >= hostsMax && !hosts_.contains(url.host()))
        return;
    std::unique_ptr<HostAddresses>& host = hosts_[url.host()];
    if (!host)
        host = std::make_unique<HostAddresses>(url.host(QUrl::FullyEncoded).toStdString(), lookup_);
    if (!host->moveOn())
        host->refresh(clientTimeout, [] {});
}

} // namespace dsmsg

#include "moc_HostAddresses.cpp"
