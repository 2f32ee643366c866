// SPDX-License-Identifier: GPL-3.0-or-later
//
// Follows the files of one certificate through its renewals. Changed files replace the credentials in use
// only if they add no new flaw. Otherwise they are kept waiting: a renewal may have replaced only one of its
// files so far, or the new certificate may not be valid yet.
#pragma once

#include <mutex>
#include <optional>

#include "core/net/TlsCredentials.h"

namespace dsmsg::net {

/// One thread calls refresh(); every thread may read.
class RenewedCredentials
{
public:
    struct State
    {
        std::shared_ptr<const TlsCredentials> inUse;
        TlsCredentials::Review review{}; ///< of `inUse`, at most a few seconds old
        std::string refusal{};           ///< why the files are not used; empty: they are
    };

    /// `host` is where this node is reached; empty: unknown.
    static Result<std::unique_ptr<RenewedCredentials>> open(TlsCredentials::Files files, std::string host,
                                                            UnixTime now);

    std::shared_ptr<const State> state() const;
    void refresh(UnixTime now);

private:
    RenewedCredentials(TlsCredentials::Files files, std::string host)
        : files_(std::move(files))
        , host_(std::move(host))
    {
    }
    /// A fingerprint of the files' metadata. It changes when a file is written, replaced, or made readable.
    std::vector<std::int64_t> look() const;
    /// Why `waiting_` must not replace what is in use; empty: it may.
    std::string objectionTo(const State& current, UnixTime now) const;

    const TlsCredentials::Files files_;
    const std::string host_;
    std::vector<std::int64_t> seen_;
    std::optional<Result<TlsCredentials>> waiting_; ///< what the files hold, unless that is in use
    UnixTime reviewed_;
    mutable std::mutex lock_; ///< guards state_
    std::shared_ptr<const State> state_;
};

} // namespace dsmsg::net
