// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/node/StartObstacles.h"

#include "core/net/Acceptor.h"
#include "core/storage/directory/DirectoryIdentity.h"

namespace dsmsg::app {

StartObstacles::StartObstacles(const node::NodeOptions& options)
    : options_(options)
    , wasHeld_(heldByAnother())
{
}

bool StartObstacles::areLasting(const Error& why) const
{
    switch (why.kind) {
    case Error::Kind::Invalid:
    case Error::Kind::Corrupt:
        return true;
    case Error::Kind::Refused:
        // Checked before and after the start: the port or directory may have been freed in between.
        return !wasHeld_ && !heldByAnother();
    default:
        return false;
    }
}

bool StartObstacles::heldByAnother() const
{
    if (!net::Acceptor::listen(QString::fromStdString(options_.host), options_.port))
        return true;
    const auto lock = storage::lockDirectory(options_.dataDirectory);
    return !lock && lock.error().kind == Error::Kind::Refused;
}

} // namespace dsmsg::app
