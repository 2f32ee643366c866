// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/webhook/Resolver.h"

#include "core/base/Clock.h"

namespace dsmsg::bridge {

namespace {

constexpr qsizetype hostsKnownMax = 20'000;
constexpr qsizetype addressesOfHostMax = 32;
constexpr Milliseconds hostKnownFor{30'000};
constexpr Milliseconds betweenTicks{250};

Result<Addresses> addressesIn(int status, const ares_addrinfo* answer)
{
    Addresses addresses;
    if (status == ARES_ENOTFOUND || status == ARES_ENODATA)
        return addresses;
    if (status != ARES_SUCCESS)
        return Error{Error::Kind::Busy, ares_strerror(status)};
    for (const auto* node = answer->nodes; node != nullptr && addresses.size() < addressesOfHostMax;
         node = node->ai_next)
        addresses.emplace_back(node->ai_addr);
    return addresses;
}

} // namespace

Resolver::Resolver(QByteArray servers)
    : servers_(std::move(servers))
    , known_(hostsKnownMax)
    , sockets_([this](int socket, QSocketNotifier::Type type) {
        ares_process_fd(channel_.get(), type == QSocketNotifier::Read ? socket : ARES_SOCKET_BAD,
                        type == QSocketNotifier::Write ? socket : ARES_SOCKET_BAD);
    })
{
    tick_.callOnTimeout([this] {
        if (lookups_.empty())
            return tick_.stop();
        ares_process_fd(channel_.get(), ARES_SOCKET_BAD, ARES_SOCKET_BAD);
    });
}

/// Opens a new c-ares channel, which reads resolv.conf again.
int Resolver::open()
{
    ares_options options{};
    options.flags = ARES_FLAG_NOSEARCH | ARES_FLAG_NOALIASES;
    options.timeout = 1000; // ms; it doubles with each try
    options.tries = 3;
    options.socket_receive_buffer_size = 1 << 20;
    options.sock_state_cb_data = &sockets_;
    options.sock_state_cb = [](void* sockets, ares_socket_t socket, int read, int write) {
        static_cast<SocketWatch*>(sockets)->watch(socket, {read != 0, write != 0});
    };
    ares_channel channel = nullptr;
    int status = ares_init_options(&channel, &options,
                                   ARES_OPT_FLAGS | ARES_OPT_DOMAINS | ARES_OPT_TIMEOUTMS | ARES_OPT_TRIES |
                                       ARES_OPT_SOCK_RCVBUF | ARES_OPT_SOCK_STATE_CB);
    channel_.reset(channel);
    if (status == ARES_SUCCESS && !servers_.isEmpty())
        status = ares_set_servers_ports_csv(channel, servers_.constData());
    if (status == ARES_SUCCESS)
        tick_.start(betweenTicks);
    return status;
}

void Resolver::find(const QString& host, QObject* asker, Found found)
{
    if (const QHostAddress literal(host); !literal.isNull())
        return found(Addresses{literal});
    if (const Known* known = known_[host]; known != nullptr && !known->expiry.hasExpired())
        return found(known->addresses);
    if (const int status = tick_.isActive() ? ARES_SUCCESS : open(); status != ARES_SUCCESS)
        return found(Error{Error::Kind::Busy, ares_strerror(status)});
    const auto [entry, isNew] = lookups_.try_emplace(host, Lookup{this, host, {}});
    entry->second.askers.emplace_back(asker, std::move(found));
    // Sorting would connect a socket to each address, before the address rule has seen it.
    const ares_addrinfo_hints hints{ARES_AI_NOSORT, AF_UNSPEC, SOCK_STREAM, 0};
    if (isNew)
        ares_getaddrinfo(channel_.get(), qUtf8Printable(host), nullptr, &hints, answered, &entry->second);
}

void Resolver::answered(void* lookup, int status, int /*timeouts*/, ares_addrinfo* answer)
{
    const std::unique_ptr<ares_addrinfo, Destroyer<ares_freeaddrinfo>> owned(answer);
    const auto [resolver, host, askers] = std::move(*static_cast<Lookup*>(lookup));
    resolver->lookups_.erase(host);
    const Result<Addresses> addresses = addressesIn(status, answer);
    if (addresses && !addresses->isEmpty())
        resolver->known_.insert(host, new Known{*addresses, QDeadlineTimer(hostKnownFor)});
    for (const auto& [asker, found] : askers) {
        if (asker)
            found(addresses);
    }
}

} // namespace dsmsg::bridge
