// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/embedded/NodeHost.h"

namespace dsmsg::monitor {

NodeHost::NodeHost(server::ServerOptions options)
    : options_(std::move(options))
{
}

NodeHost::~NodeHost() = default;

void NodeHost::start()
{
    if (server_)
        return Q_EMIT started();
    auto server = server::NodeServer::start(options_, clock_);
    if (!server && server.error().kind == Error::Kind::Corrupt &&
        ++damagedStarts_ <= server::CorruptionRecovery::inARowMax)
        return settleDamage(server.error().text);
    if (!server)
        return giveUp(QString::fromStdString(server.error().text));
    damagedStarts_ = 0;
    server_ = std::move(*server);
    // Queued: a node is not to be destroyed in the middle of its own signal.
    connect(server_.get(), &server::NodeServer::stoppedWriting, this, &NodeHost::brokeDown,
            Qt::QueuedConnection);
    Q_EMIT started();
    if (!startsOver_.isEmpty())
        Q_EMIT startedOver(std::exchange(startsOver_, {}));
}

void NodeHost::settleDamage(const std::string& damage)
{
    startsOver_ = QString::fromStdString(damage);
    damaged_ = std::make_unique<server::CorruptionRecovery>(options_, damage, clock_);
    connect(damaged_.get(), &server::CorruptionRecovery::waits, this, &NodeHost::waits);
    connect(damaged_.get(), &server::CorruptionRecovery::over, this, [this](bool anew) {
        damaged_.release()->deleteLater(); // not in the middle of its own signal
        if (!anew)
            startsOver_.clear();
        start();
    });
    connect(damaged_.get(), &server::CorruptionRecovery::hopeless, this, [this](const QString& why) {
        damaged_.release()->deleteLater();
        giveUp(why);
    });
}

void NodeHost::giveUp(const QString& why)
{
    damagedStarts_ = 0;
    startsOver_.clear();
    Q_EMIT failed(why);
}

void NodeHost::stop()
{
    damaged_.reset();
    damagedStarts_ = 0;
    startsOver_.clear();
    server_.reset();
    Q_EMIT ended();
}

void NodeHost::kill()
{
    if (server_)
        server_->kill();
    stop();
}

void NodeHost::brokeDown(const QString& why)
{
    if (!server_)
        return;
    if (!server_->mayStartOver())
        return Q_EMIT stoppedWriting(why);
    server_.reset();
    startsOver_ = why;
    start();
}

} // namespace dsmsg::monitor
