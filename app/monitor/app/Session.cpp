// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/app/Session.h"

#include <algorithm>
#include <optional>

#include <QSaveFile>
#include <QTimer>

#include "app/monitor/cluster/NodeAddress.h"
#include "app/monitor/embedded/OwnerAccess.h"
#include "core/base/NewSecret.h"

namespace dsmsg::monitor {

namespace {

/// What the settings keep of an embedded cluster in place of addresses, which may be others the next time.
const auto embeddedPrefix = QStringLiteral("embedded:");
constexpr std::chrono::seconds keyringTimeout{1};

/// Leaves out an http:// that the user has not written, because it would let the token travel in the clear.
QString joined(const QList<QUrl>& urls, const client::Access& access)
{
    const bool isGuessed = !access.allowsPlainHttp.value_or(true) && std::ranges::none_of(urls, isSecure) &&
                           !std::ranges::all_of(urls, client::isLoopback);
    QStringList texts;
    for (const QUrl& url : urls)
        texts.append(isGuessed ? url.authority() : url.toString());
    return texts.join(QLatin1Char(','));
}

} // namespace

Session::Session(QObject* parent)
    : QObject(parent)
{
    beginConnection();
    connect(&profiles_, &Profiles::tokenForgotten, &keyring_, &Keyring::remove);
    connect(&embedded_, &EmbeddedCluster::ready, this,
            [this](const QList<QUrl>& urls) { renew({.token = embedded_.ownerToken()}, urls); });
    // A local cluster that is told to stop is not one that fails.
    connect(&embedded_, &EmbeddedCluster::changed, this, [this] {
        if (embedded_.state() == EmbeddedCluster::Stopping && urls_.startsWith(embeddedPrefix))
            disconnectFromCluster();
    });
}

void Session::beginConnection()
{
    connection_ = new Connection(embedded_, notifier_, published_, &connections_);
    ClusterMonitor* const shown = cluster();
    connect(&languages_, &Languages::changed, shown, &ClusterMonitor::retranslate);
    shown->setAutoRefresh(settings_.autoRefresh());
    connect(&settings_, &Settings::autoRefreshChanged, shown,
            [this, shown] { shown->setAutoRefresh(settings_.autoRefresh()); });
    connect(shown, &ClusterMonitor::autoRefreshChanged, &settings_,
            [this, shown] { settings_.setAutoRefresh(shown->autoRefresh()); });
    connect(shown, &ClusterMonitor::changed, this, &Session::noteMembers);
    connect(publisher(), &Publisher::sent, tour(),
            [guide = tour()](const SendRecord& record) { guide->sent(double(record.result.seq)); });
    keepOwnerIn(embedded_, *shown);
    const auto startOver = [this, shown] {
        if (shown != cluster())
            return;
        connectAgain();
        messages()->startOver();
        Q_EMIT restored();
    };
    // Queued, because the monitor is still reading the node's answer.
    connect(shown, &ClusterMonitor::restored, shown, startOver, Qt::QueuedConnection);
}

/// Replaces the connection with one to these nodes, or to none. Only the user's intentions are handed over.
void Session::renew(const client::Access& access, const QList<QUrl>& nodes)
{
    Q_EMIT connectionEnding();
    Connection& before = *connection_;
    beginConnection();
    publisher()->takeOver(before.publisher);
    before.cluster.disconnectFromCluster();
    before.lab.run()->cancel(); // restarts the embedded nodes that a scenario has killed
    before.deleteLater();       // the caller may be one of its members
    urls_.clear();
    if (!nodes.isEmpty()) {
        const bool ours =
            std::ranges::all_of(nodes, [this](const QUrl& url) { return embedded_.byUrl(url) != nullptr; });
        urls_ = ours ? embeddedPrefix + QString::number(embedded_.size()) : joined(nodes, access);
        cluster()->connectWith(access, nodes);
        cluster()->tryAlso(members_.of(urls_));
    }
    example()->takeOver(before.example);
    if (example()->running() && before.tour.active() && before.tour.step() == Tour::Start)
        tour()->start();
    noteProfile();
    Q_EMIT connectionBegun();
}

void Session::start()
{
    appearance_.portal().start();
    profiles_.readShared();
}

void Session::reconnect()
{
    const QString last = profiles_.lastUrls();
    if (!settings_.reconnect() || last.isEmpty())
        return;
    if (last.startsWith(embeddedPrefix))
        embedded_.start(last.mid(embeddedPrefix.size()).toInt());
    else if (!connectTo(last).isEmpty())
        // The authority's file is missing. The window says that the nodes are not trusted, and what to do.
        renew({.allowsPlainHttp = readAddresses(last).hasScheme ? std::nullopt : std::optional(false)},
              readAddresses(last).urls);
}

QString Session::connectToProfile(int row)
{
    profiles_.prefer(row);
    return connectTo(profiles_.get(row).value(QStringLiteral("urls")).toString());
}

QString Session::connectWith(const QString& nodes, const QString& authority, const QString& token)
{
    const NodeAddresses read = readAddresses(nodes);
    const QString problem = read.problem.isEmpty() ? tokenProblem(token) : read.problem;
    if (!problem.isEmpty())
        return problem;
    const Profile profile = profiles_.of(nodes).value_or(Profile());
    client::Access access;
    const QString named = authority.isEmpty() ? profile.authority : authority;
    const QString file = named.isEmpty() ? authority_ : named;
    // Also for http addresses: their nodes may turn out to take TLS only.
    if (!file.isEmpty()) {
        const auto authorities = client::readAuthorities(file);
        if (authorities)
            access.authorities = *authorities;
        else if (!authority.isEmpty() || std::ranges::any_of(read.urls, isSecure))
            return tr("The CA certificate cannot be used: %1. Choose the file again, such as ca.pem.")
                .arg(QString::fromStdString(authorities.error().text));
    }
    if (!read.hasScheme) {
        access.allowsPlainHttp = false;
        access.alwaysEncrypted = !access.authorities.isEmpty();
    }
    if (token.isEmpty() && !profile.tokenFile.isEmpty()) {
        if (const auto inFile = client::readTokenFile(profile.tokenFile))
            access.token = *inFile;
        else if (profile.tokenEntry.isEmpty())
            return tr("The token cannot be used: %1.").arg(QString::fromStdString(inFile.error().text));
    }
    currentAuthority_ = named;
    asking_.reset();
    if (!token.isEmpty())
        access.token = *client::readToken(token.toUtf8());
    else if (!profile.tokenEntry.isEmpty())
        return connectWithKept(profile.tokenEntry, access, read.urls);
    else if (profile.name.isEmpty() && read.urls == readAddresses(currentUrls()).urls)
        access.token = connection_->requests.access().token;
    renew(access, read.urls);
    return {};
}

/// Connects with the token from the keyring. While a locked keyring prompts the user, it connects without.
QString Session::connectWithKept(const QString& entry, const client::Access& access, const QList<QUrl>& nodes)
{
    asking_ = std::make_unique<QObject>();
    QTimer* const patience = new QTimer(asking_.get());
    patience->setSingleShot(true);
    connect(patience, &QTimer::timeout, this, [this, access, nodes] { renew(access, nodes); });
    patience->start(keyringTimeout);
    keyring_.read(entry, asking_.get(), [this, patience, access, nodes](const QByteArray& token) {
        const bool waits = patience->isActive();
        patience->stop();
        client::Access with = access;
        with.token = token.isEmpty() ? access.token : token;
        if (waits || !token.isEmpty())
            renew(with, nodes);
    });
    return {};
}

QString Session::tokenProblem(const QString& token) const
{
    const auto read = client::readToken(token.toUtf8());
    return token.isEmpty() || read
               ? QString()
               : tr("The token cannot be used: %1.").arg(QString::fromStdString(read.error().text));
}

void Session::keepToken(int row, const QString& token)
{
    const auto read =
        token.isEmpty() ? connection_->requests.access().token : client::readToken(token.toUtf8());
    if (read && !read->isEmpty())
        keyring_.write(profiles_.tokenEntry(row), *read);
}

QString Session::newToken() const
{
    return QString::fromStdString(newSecret());
}

void Session::showToken(const QString& token)
{
    client::Access access = connection_->requests.access();
    access.token = token.toLatin1();
    connection_->requests.setAccess(access);
}

QString Session::saveToken(const QUrl& file, const QString& token) const
{
    QSaveFile target(file.toLocalFile());
    const QByteArray line = token.toUtf8() + '\n';
    if (target.open(QIODevice::WriteOnly) &&
        target.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner) &&
        target.write(line) == line.size() && target.commit())
        return {};
    return tr("The token could not be written to %1: %2.").arg(target.fileName(), target.errorString());
}

void Session::connectAgain()
{
    if (!urls_.isEmpty())
        renew(connection_->requests.access(), readAddresses(currentUrls()).urls);
}

void Session::disconnectFromCluster()
{
    asking_.reset();
    profiles_.noteDisconnected();
    renew({}, {});
}

void Session::noteMembers()
{
    if (cluster()->leader() != nullptr && !urls_.isEmpty() && !urls_.startsWith(embeddedPrefix))
        members_.note(urls_, cluster()->urls());
}

void Session::noteProfile()
{
    if (!urls_.isEmpty())
        profiles_.noteConnected(urls_);
    Q_EMIT clusterNameChanged();
}

QString Session::currentUrls() const
{
    return urls_.startsWith(embeddedPrefix) ? joined(embedded_.urls(), {}) : urls_;
}

QString Session::clusterName() const
{
    if (profiles_.current() >= 0)
        return profiles_.currentName();
    if (urls_.startsWith(embeddedPrefix))
        return tr("Embedded cluster");
    const QStringList urls = urls_.split(QLatin1Char(','), Qt::SkipEmptyParts);
    if (urls.isEmpty())
        return {};
    const QUrl first(urls.constFirst());
    const QString name = first.host() + QLatin1Char(':') + QString::number(first.port(80));
    return urls.size() == 1 ? name : tr("%1 and %2 more").arg(name).arg(urls.size() - 1);
}

} // namespace dsmsg::monitor
