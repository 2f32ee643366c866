// SPDX-License-Identifier: GPL-3.0-or-later
//
// The nodes that the load may be sent to, and which of them leads as far as is known.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <sys/socket.h>

#include "app/cli/bench/TlsSession.h"
#include "core/base/Result.h"
#include "core/client/Access.h"

namespace dsmsg::bench {

struct Target
{
    std::string url;                         ///< base URL, without a slash at the end
    std::string host;                        ///< as its certificate names it
    std::string authority;                   ///< host:port
    std::string headers;                     ///< of every request, each with its end of line
    std::shared_ptr<const TlsContext> tls{}; ///< none: in the clear
    sockaddr_storage address{};
    socklen_t addressLength = 0;
};

class Targets
{
public:
    static constexpr std::size_t targetsMax = 64;

    explicit Targets(client::Access access = {})
        : access_(std::move(access))
    {
    }

    /// Resolves the name, which may block. The index of the target, a new one or the one that has
    /// this URL.
    Result<std::size_t> add(const std::string& url);

    const std::vector<Target>& all() const { return all_; }
    std::optional<std::size_t> leader() const { return leader_; }
    void setLeader(std::size_t target) { leader_ = target; }
    /// It does not lead, or cannot be reached.
    void failed(std::size_t target);
    /// The leader, else the nodes in turn.
    std::size_t choose();

private:
    const client::Access access_;
    std::shared_ptr<const TlsContext> tls_; ///< created for the first https target
    std::vector<Target> all_;
    std::optional<std::size_t> leader_;
    std::size_t turn_ = 0;
};

} // namespace dsmsg::bench
