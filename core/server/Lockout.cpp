// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/server/Lockout.h"

#include <algorithm>
#include <string>

#include <QFileInfo>

#include "core/net/Urls.h"
#include "core/server/NodeServer.h"
#include "core/storage/directory/DataDirectory.h"
#include "core/storage/directory/StoredTokens.h"
#include "core/storage/directory/SystemFiles.h"

namespace dsmsg::server {

namespace {

constexpr const char* lineForAnonymous =
    "    allow-anonymous = true\n"
    "(On the command line: --allow-anonymous.) Nothing in the data directory was changed.";

QString protectedMark(const node::NodeOptions& node)
{
    return node.dataDirectory + QLatin1String("/protected");
}

bool lacksProofForPeers(const ServerOptions& options)
{
    const node::NodeOptions& node = options.node;
    const bool hasRemotePeers = !std::ranges::all_of(node.peerUrls, net::isLoopbackUrl) ||
                                !std::ranges::all_of(node.joinUrls, net::isLoopbackUrl);
    return hasRemotePeers && !net::isLoopback(node.host) && !node.allowsAnonymous && node.secret.empty() &&
           (!options.tls.used() || options.tls.authority.empty());
}

} // namespace

bool dependsOnStoredTokens(const ServerOptions& options)
{
    const node::NodeOptions& node = options.node;
    return (!net::isLoopback(node.host) || !options.proxies.empty()) && !node.allowsAnonymous &&
           options.adminToken.empty() && node.firstTokens->empty();
}

Result<void> checkLockout(const ServerOptions& options)
{
    if (lacksProofForPeers(options))
        return Error{
            Error::Kind::Invalid,
            std::string(
                "Nodes on other machines would refuse this one, because it has neither a cluster secret "
                "nor a certificate. dsmsg init sets up both. Or give every node a file with the same "
                "random line, and add to its configuration:\n"
                "    cluster-secret-file = \"FILE\"\n"
                "A first secret needs a restart of all nodes together. To let everybody on the network act as "
                "a node, and use the cluster while it has no tokens, add instead:\n") +
                lineForAnonymous};
    if (dependsOnStoredTokens(options) &&
        storage::storedTokensIn(options.node.dataDirectory) == storage::StoredTokens::None &&
        !QFileInfo::exists(protectedMark(options.node)))
        return Error{
            Error::Kind::Invalid,
            "The data in " + options.node.dataDirectory.toStdString() +
                " has no tokens, so this node would refuse all clients of other machines and proxies. Start "
                "it as it ran before, and run: dsmsg token create root --allow administer\n"
                "Or write a random token into a file, create the other tokens with it, and add to the "
                "configuration:\n"
                "    admin-token-file = \"FILE\"\n"
                "To serve everybody on the network without a token, add instead:\n" +
                lineForAnonymous};
    return {};
}

Result<void> markIfProtected(const ServerOptions& options)
{
    const node::NodeOptions& node = options.node;
    if (!dependsOnStoredTokens(options) ||
        storage::storedTokensIn(node.dataDirectory) != storage::StoredTokens::NoState)
        return {};
    const auto directory = storage::DataDirectory::open(node.dataDirectory, node.id);
    if (!directory)
        return directory.error();
    return storage::replaceFile(protectedMark(node),
                                "This node has needed a token from other machines since its first start.\n");
}

} // namespace dsmsg::server
