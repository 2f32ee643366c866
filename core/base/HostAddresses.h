// SPDX-License-Identifier: MIT
//
// Resolves the current addresses of a host. Qt keeps a name's addresses for a minute, in which a container
// that was started anew has another one; so a long-running program that dials by name uses this instead. A
// lookup may take as long as a name server is silent, so it has a thread of its own: the caller sets a
// timeout, and a host has one lookup at a time.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <QObject>
#include <QTimer>
#include <QUrl>

#include "core/base/Clock.h"

namespace dsmsg {

/// The addresses of a host, as text, the best first; none when it is not known. May block; called in any
/// thread.
using HostLookup = std::function<std::vector<std::string>(const std::string& host)>;
/// The HostLookup that asks the system's resolver.
std::vector<std::string> lookUpHost(const std::string& host);

class HostAddresses : public QObject
{
    Q_OBJECT
public:
    explicit HostAddresses(std::string host, HostLookup lookup = lookUpHost);
    ~HostAddresses() override;

    /// Looks the name up. `done` is called once, later, in this thread, after `timeout` at the latest. After
    /// a timeout, or if the name no longer resolves, the previous addresses stay. A new call replaces one
    /// that is still waiting.
    void refresh(Milliseconds timeout, std::function<void()> done);
    /// The address to dial; empty while none is known.
    std::string current() const { return addresses_.empty() ? std::string() : addresses_.front(); }
    /// Whether an address has not been tried since the last lookup.
    bool hasNext() const { return untried_ > 0; }
    /// The current address does not answer: moves to the next one. False: all were tried.
    bool moveOn();

private:
    struct Link; ///< from the lookup thread back to this object, while this object exists
    void look();
    void found(std::vector<std::string> addresses);
    void finish();

    const std::string host_;
    const HostLookup lookup_;
    const std::shared_ptr<Link> link_;
    std::vector<std::string> addresses_; ///< the current one first
    const bool numeric_;                 ///< the host is an address, which never changes
    std::size_t untried_ = 0;            ///< of the addresses after the current one
    bool looking_ = false;
    std::function<void()> done_;
    QTimer timeout_;
};

/// Lets the requests of a QNetworkAccessManager follow a host to a new address. A host is looked up here
/// after a connection to it has failed.
class MovedHosts
{
public:
    explicit MovedHosts(HostLookup lookup = lookUpHost)
        : lookup_(std::move(lookup))
    {
    }

    /// `url`, with an address in place of the name if the host was looked up and is another machine. The
    /// request must then say the Host itself.
    QUrl locate(const QUrl& url) const;
    /// Reports that connecting to the host of `url` failed. Pass the URL as it was before locate().
    void notReached(const QUrl& url);

private:
    const HostLookup lookup_;
    std::map<QString, std::unique_ptr<HostAddresses>> hosts_;
};

} // namespace dsmsg
