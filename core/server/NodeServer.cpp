// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/server/NodeServer.h"

#include <QCoreApplication>
#include <QSysInfo>
#include <QTcpServer>
#include <QTimer>
#include <QUrl>

#include "core/api/Api.h"
#include "core/api/Expiries.h"
#include "core/base/EpollDispatcher.h"
#include "core/net/Reset.h"
#include "core/net/Urls.h"
#include "core/node/Node.h"
#include "core/node/RunIn.h"
#include "core/server/ExpiryLog.h"
#include "core/server/HistoryRecorder.h"
#include "core/server/HookCountsFile.h"
#include "core/server/Joiner.h"
#include "core/server/Lockout.h"
#include "core/server/RemovalWatch.h"
#include "core/storage/state/StateStore.h"

namespace dsmsg::server {

NodeServer::NodeServer(ServerOptions options, const Clock& clock)
    : options_(std::move(options))
    , clock_(clock)
{
    acceptThread_.setObjectName(QStringLiteral("dsmsg-accept"));
    httpThread_.setObjectName(QStringLiteral("dsmsg-http"));
    inAcceptThread_.moveToThread(&acceptThread_);
    inHttpThread_.moveToThread(&httpThread_);
}

Result<std::unique_ptr<NodeServer>> NodeServer::start(ServerOptions options, const Clock& clock)
{
    std::unique_ptr<NodeServer> server(new NodeServer(std::move(options), clock));
    if (auto started = server->startUp(); !started)
        return started.error();
    return server;
}

Result<void> NodeServer::startUp()
{
    if (options_.tls.used()) {
        auto identity = net::TlsIdentity::open(options_.tls);
        if (!identity)
            return identity.error();
        options_.acceptor.tls = *identity;
        options_.node.tls = *identity;
    }
    options_.acceptor.isTrustedProxy = [this](const QHostAddress& address) {
        return options_.proxies.contains(address);
    };
    for (QThread* thread : {&acceptThread_, &httpThread_}) {
        thread->setEventDispatcher(new EpollDispatcher);
        thread->start();
    }
    // The port first: a second node on it must not get as far as the data directory.
    if (auto listening = listen(); !listening)
        return listening.error();
    if (auto checked = checkLockout(options_); !checked)
        return checked;
    if (auto marked = markIfProtected(options_); !marked)
        return marked;
    // A client that needs no token here would need one at the leader's address, so it is not sent there.
    if (dependsOnStoredTokens(options_) && !net::isLoopbackUrl(options_.node.advertiseUrl))
        options_.forwards = true;
    auto node = node::Node::start(options_.node, clock_);
    if (!node)
        return node.error();
    node_ = std::move(*node);
    connect(node_.get(), &node::Node::stoppedWriting, this, &NodeServer::stoppedWriting);
    if (auto opened = openFront(); !opened)
        return opened.error();
    options_.acceptor.turnedAway = [broker = &api_->broker()](net::TurnedAway client) {
        QMetaObject::invokeMethod(broker, [broker, client = std::move(client)] {
            broker->turnedAway(client.address, client.sent, client.why, client.isMqtt);
        });
    };
    node::runIn(&inAcceptThread_, [this] {
        acceptor_ = std::make_unique<net::Acceptor>(
            std::move(listener_), options_.acceptor,
            net::Acceptor::Destination{&api_->server(),
                                       [this](QTcpSocket* socket) { api_->server().adopt(socket); }},
            node_->peerDestination(),
            net::Acceptor::Destination{&api_->mqttServer(),
                                       [this](QTcpSocket* socket) { api_->mqttServer().adopt(socket); }});
    });
    const std::size_t connectionsMax = options_.acceptor.connectionsMax > 0
                                           ? options_.acceptor.connectionsMax
                                           : net::connectionsForOpenFileLimit();
    node::runIn(&inHttpThread_, [&] { api_->setAcceptor(acceptor_->counters(), connectionsMax); });
    return {};
}

Result<void> NodeServer::listen()
{
    const QString host = QString::fromStdString(options_.node.host);
    auto listening =
        node::runIn(&inAcceptThread_, [&] { return net::Acceptor::listen(host, options_.node.port); });
    if (!listening)
        return listening.error();
    listener_ = std::move(*listening);
    options_.node.port = listener_->serverPort();
    for (const std::uint16_t port : options_.mqttPorts) {
        auto added = node::runIn(&inAcceptThread_, [&]() -> Result<void> {
            auto further = net::Acceptor::listen(host, port);
            if (!further)
                return further.error();
            further->release()->setParent(listener_.get());
            return {};
        });
        if (!added)
            return added;
    }
    if (options_.node.advertiseUrl.empty()) {
        const bool v6 = options_.node.host.find(':') != std::string::npos;
        options_.node.advertiseUrl = "http://" + (v6 ? "[" + options_.node.host + "]" : options_.node.host) +
                                     ":" + std::to_string(options_.node.port);
    }
    return {};
}

Result<void> NodeServer::openFront()
{
    return node::runIn(&inHttpThread_, [this]() -> Result<void> {
        auto reader = storage::openMessageReader(node_->directory());
        if (!reader)
            return reader.error();
        gateway_ = node_->makeGateway();
        const QString advertised = QUrl(QString::fromStdString(options_.node.advertiseUrl)).host();
        const std::vector<messaging::Token>& first = *options_.node.firstTokens;
        front::Limits limits = options_.http;
        limits.cutOffAfter = std::max(
            limits.cutOffAfter, std::chrono::ceil<Milliseconds>(4 * options_.node.raft.electionTimeoutMax));
        front_ = std::make_unique<front::Front>(front::Front::Parts{
            *gateway_,
            std::move(*reader),
            node_->clock(),
            limits,
            options_.node.id,
            options_.forwards,
            {options_.node.secret, options_.adminToken, options_.node.oldSecret,
             first.empty() ? std::string() : first.front().secretHash, options_.node.allowsAnonymous}});
        api_ = std::make_unique<api::Api>(
            *front_, gateway_->answerBudget(),
            http::ServerSettings{
                options_.http,
                options_.allowedOrigins,
                {options_.node.host, advertised.toStdString(), QSysInfo::machineHostName().toStdString()},
                node_->peerDestination(),
                options_.forwards ? options_.node.advertiseUrl : std::string(),
                options_.proxies,
                options_.socketThreads.value_or(net::usefulSocketThreads(QThread::idealThreadCount()))},
            options_.mqtt);
        front_->survey().start();
        api_->setRowsRead(node_->directory().rowsRead());
        api_->setTls(options_.node.tls);
        hookCountsFile_ = std::make_unique<HookCountsFile>(node_->directory().path(), api_->hookCounts());
        recorder_ = std::make_unique<HistoryRecorder>(*gateway_, *front_, api_->services(),
                                                      node_->directory().path());
        watchExpiries();
        const NodeCalls calls(options_.node.tls, options_.node);
        if (options_.node.hasOthers())
            joiner_ = std::make_unique<Joiner>(*gateway_, options_.node, calls);
        removalWatch_ = std::make_unique<RemovalWatch>(*gateway_, options_.node.advertiseUrl, calls);
        return {};
    });
}

void NodeServer::watchExpiries()
{
    auto look = [this, log = ExpiryLog()]() mutable {
        log.note(api::expiriesOf(options_.node.tls.get(), *gateway_->access(), front_->clock().wall(),
                                 api::TokenName::Shown),
                 clock_.now());
    };
    look();
    expiryTimer_ = std::make_unique<QTimer>();
    expiryTimer_->callOnTimeout(std::move(look));
    expiryTimer_->start(std::chrono::seconds(10));
}

bool NodeServer::isOpen() const
{
    return gateway_->access()->open() && options_.adminToken.empty() && options_.node.firstTokens->empty();
}

bool NodeServer::mayStartOver() const
{
    if (!node_ || !options_.node.hasOthers())
        return false;
    const auto noted = node_->directory().damageNoted();
    return noted && *noted;
}

void NodeServer::ping(std::function<void()> answer)
{
    askGateway(
        [](node::Gateway& gateway, std::function<void()> back) {
            gateway.ask(replica::GetTime{}, [back = std::move(back)](const auto&) { back(); });
        },
        std::move(answer));
}

void NodeServer::drain(std::function<void()> done)
{
    askGateway([this](node::Gateway&, std::function<void()> back) { api_->broker().drain(std::move(back)); },
               std::move(done));
}

void NodeServer::finishRequests(std::function<void()> done)
{
    node::runIn(&inAcceptThread_, [this] { acceptor_->closePorts(); });
    // The node's own answer to a write comes first, because it knows more about the outcome.
    const Milliseconds longest = options_.node.writeTimeout + Milliseconds(500);
    const auto hasPending = [counters = acceptor_->counters()] { return counters->pending > 0; };
    askGateway(
        [this, longest, hasPending](node::Gateway&, std::function<void()> back) {
            api_->server().finishRequests(longest, hasPending, std::move(back));
        },
        std::move(done));
}

void NodeServer::handOver(std::function<void()> done)
{
    askGateway(
        [](node::Gateway& gateway, std::function<void()> back) {
            gateway.ask(
                replica::ToLeader{replica::TransferLeadership{{}, true}, replica::Requester::thisNode()},
                [back = std::move(back)](const auto&) { back(); });
        },
        std::move(done));
}

void NodeServer::askGateway(std::function<void(node::Gateway&, std::function<void()>)> question,
                            std::function<void()> answer)
{
    // The HTTP thread has ended, and the gateway with what it owes, before this object is gone.
    std::function<void()> back = [this, answer = std::move(answer)] {
        QMetaObject::invokeMethod(this, answer, Qt::QueuedConnection);
    };
    QMetaObject::invokeMethod(&inHttpThread_, [this, question = std::move(question), back = std::move(back)] {
        if (gateway_)
            question(*gateway_, back);
    });
}

NodeServer::~NodeServer()
{
    stop();
}

void NodeServer::kill()
{
    node::runIn(&inAcceptThread_, [this] {
        net::resetWhenClosed(*acceptor_);
        acceptor_.reset();
        listener_.reset();
    });
    node::runIn(&inHttpThread_, [this] {
        api_->server().resetAll();
        api_->mqttServer().resetAll();
    });
    node_->kill();
    // After the disk's death, or the recorder would await its write on a slow disk.
    node::runIn(&inHttpThread_, [this] { recorder_.reset(); });
    stop();
}

void NodeServer::stop()
{
    // From the outside in: no new connections, then no front, then no node.
    if (acceptThread_.isRunning()) {
        node::runIn(&inAcceptThread_, [this] {
            acceptor_.reset();
            listener_.reset();
        });
        acceptThread_.quit();
        acceptThread_.wait();
    }
    if (httpThread_.isRunning()) {
        node::runIn(&inHttpThread_, [this] {
            expiryTimer_.reset();
            joiner_.reset();
            removalWatch_.reset();
            if (recorder_)
                recorder_->finish();
            recorder_.reset();
            hookCountsFile_.reset();
            api_.reset();
            front_.reset();
            gateway_.reset();
        });
    }
    node_.reset();
    // Runs the node's last posted events, and those that they post; this frees the gateway's mailbox.
    if (httpThread_.isRunning())
        node::runIn(&inHttpThread_, [] { QCoreApplication::sendPostedEvents(); });
    httpThread_.quit();
    httpThread_.wait();
}

} // namespace dsmsg::server

#include "moc_NodeServer.cpp"
