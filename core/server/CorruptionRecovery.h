// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recovers a node that cannot start because its data is damaged. Its files are read once more, then the
// others are asked, by the HTTP interface that every version has, until they hold all that it had
// (replica/ReseedPolicy.h), and only then its data is set aside. In case of doubt the data stays where it is.
// Meanwhile the node keeps its port (WaitingPort.h).
#pragma once

#include <map>
#include <memory>
#include <optional>

#include <QElapsedTimer>
#include <QNetworkAccessManager>
#include <QObject>
#include <QThread>
#include <QTimer>

#include "core/base/Result.h"
#include "core/node/NodeOptions.h"
#include "core/replica/ReseedPolicy.h"
#include "core/server/NodeCalls.h"
#include "core/server/NodeServer.h"
#include "core/server/WaitingPort.h"

namespace dsmsg::server {

/// Destroying this object before the recovery has ended leaves the data untouched.
class CorruptionRecovery : public QObject
{
    Q_OBJECT
public:
    /// The limit of damaged starts in a row: a node must not run on a disk that keeps damaging data.
    static constexpr int inARowMax = 2;

    /// `found` is the error of the failed start. Recovery begins at once. `clock` outlives this object.
    CorruptionRecovery(const ServerOptions& options, std::string found, const Clock& clock);
    ~CorruptionRecovery() override;

Q_SIGNALS:
    /// Emitted now and then while the node keeps its data until the others are known to have it: the reason,
    /// and what to do.
    void waits(const QString& why);
    /// The node can be started: its data was set aside (`anew`), or is sound after all.
    void over(bool anew);
    /// The node cannot be started. Its data was not set aside, or only in part. `lasts`: a retry will fail,
    /// too.
    void hopeless(const QString& why, bool lasts);

private:
    void begin();
    void examine();
    void examined(const Result<std::optional<std::string>>& damage);
    void ask();
    void get(const std::string& url, const char* path,
             const std::function<void(replica::PeerReport&, const QJsonObject&)>& read);
    void decide();
    void say(const std::string& waitsFor);
    void setAside();
    void finish(bool anew);

    const node::NodeOptions options_;
    const Clock& clock_;
    std::string damage_;
    replica::Promised promised_;
    std::atomic<bool> stopped_ = false;
    std::unique_ptr<QThread> examiner_;
    NodeCalls calls_;
    std::unique_ptr<WaitingPort> port_; ///< null: the port could not be bound, or was released
    QNetworkAccessManager network_;
    std::map<std::string, replica::PeerReport> reports_; ///< of every node to be asked, by URL
    int unanswered_ = 0;
    QTimer next_;
    std::string said_;
    std::string refusal_; ///< why a peer has refused this node in this round
    QElapsedTimer saidAt_;
};

} // namespace dsmsg::server
