// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks every node for one path again and again, each on its own beat: a node that is down or slow holds up
// nobody's figures but its own. Remembers of each the last two answers, which is what rates are made of.
#pragma once

#include <functional>
#include <vector>

#include <QElapsedTimer>
#include <QJsonObject>
#include <QTimer>

#include "core/client/Client.h"

namespace dsmsg::cli {

struct NodeAnswer
{
    QUrl url;
    bool answered = false;
    QByteArray body;      ///< when it answered: a JSON object
    QString problem{};    ///< when it did not
    bool refused = false; ///< the node answered, but with a refusal

    /// Empty when the body is no JSON object.
    QJsonObject object() const;
    /// host:port
    QString address() const;
};

/// The outcome of the last request. After a failure, `body` and `last` keep the answer before it.
struct PolledNode : NodeAnswer
{
    QJsonObject last, beforeLast;        ///< the last two answers, parsed
    qint64 lastMs = 0, beforeLastMs = 0; ///< when they came, on NodePoller::now()
    bool asking = false;

    bool answeredEver() const { return !last.isEmpty(); }
};

class NodePoller : public QObject
{
public:
    /// `client` outlives this.
    NodePoller(client::Client& client, client::Call::Request request, Milliseconds every = {});

    /// Asks at once, then every so often.
    void start();
    void stop();
    /// Asks each node once, unless a request to it is still in flight.
    void askAll();
    const std::vector<PolledNode>& nodes() const { return nodes_; }
    /// Milliseconds since this was made.
    qint64 now() const { return clock_.elapsed(); }
    /// Old enough that it must be said.
    bool isStale(const PolledNode& node) const;

    std::function<void(const PolledNode&)> onChange; ///< an answer came, or did not

private:
    client::Client& client_;
    const client::Call::Request request_;
    const Milliseconds every_;
    std::vector<PolledNode> nodes_;
    QElapsedTimer clock_;
    QTimer timer_;
};

} // namespace dsmsg::cli
