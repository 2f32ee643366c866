// SPDX-License-Identifier: GPL-3.0-or-later
//
// The certificates by which MQTT clients prove their names. They need an authority of their own, because
// every certificate from the nodes' authority counts as a node.
#pragma once

#include <string>

#include <openssl/types.h>

#include "core/base/Result.h"

namespace dsmsg::net {

struct ClientAuthorityFiles
{
    std::string authority;     ///< empty: clients are not asked for a certificate
    std::string revocations;   ///< may be empty
    std::string nodeAuthority; ///< may be empty
};

/// Makes `context` ask for a client certificate. A handshake then succeeds with a valid one, or with none.
/// Invalid: the text says which file cannot be used, and why.
Result<void> askForCertificates(SSL_CTX& context, const ClientAuthorityFiles& files);

/// The first common name of the client's verified certificate. Empty if there is none, or if it has control
/// characters or more than 256 bytes.
std::string certifiedNameOf(const SSL& session);

} // namespace dsmsg::net
