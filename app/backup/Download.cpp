// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/backup/Download.h"

#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>

#include "app/backup/Mounts.h"
#include "core/base/Random.h"

namespace dsmsg::backup {

Download::Download(client::Client::Options options, QString path, Listener listener)
    : path_(std::move(path))
    , listener_(std::move(listener))
    , reading_(systemSeed() >> 12 | 1)
    , fresh_(!options.localReads)
    , client_(std::move(options))
{
}

Download::~Download()
{
    if (writer_)
        writer_->discard();
}

void Download::start()
{
    get(QStringLiteral("/status"), {}, &Download::open);
}

void Download::get(const QString& path, const QString& query, void (Download::*take)(const QJsonObject&))
{
    client_.request({client::HttpRequest::Method::Get, path, query, {}, {}, fresh_},
                    client::Client::To::AnyNode, [this, take](const Result<QByteArray>& answer) {
                        if (!answer)
                            return fail(answer.error());
                        (this->*take)(QJsonDocument::fromJson(*answer).object());
                    });
}

void Download::open(const QJsonObject& status)
{
    constexpr qint64 besideItsContent = 50; // bytes per message; a removed message leaves only these
    progress_.expectedBytes =
        status[u"kept"][u"bytes"].toInteger() + besideItsContent * status[u"committed_seq"].toInteger();
    storage::BackupHeader header;
    header.made = SystemClock().wall();
    header.node = status[u"node_id"].toString().toStdString();
    if (!fromHex(status[u"consensus"][u"cluster_id"].toString().toStdString(), header.cluster))
        return fail(
            {Error::Kind::Refused, "That node belongs to no cluster yet: there is nothing to back up."});
    // Only a node of an earlier version answers without a leader.
    if (fresh_ && !status[u"consensus"][u"leader_id"].isString())
        return fail({Error::Kind::Busy,
                     "The node " + header.node +
                         " knows no leader, so it may lack acknowledged messages. Name another node, or back "
                         "up this node as it is: dsmsg backup FILE --local"});
    progress_.cluster = header.cluster;
    if (const auto mounted = checkMounted(QFileInfo(path_).absolutePath()); !mounted)
        return fail(mounted.error());
    auto writer = storage::BackupWriter::create(path_, header);
    if (!writer)
        return fail(writer.error());
    writer_.emplace(std::move(*writer));
    next();
}

void Download::next()
{
    get(QStringLiteral("/cluster/state"),
        QStringLiteral("after=%1&reading=%2").arg(writer_->position()).arg(reading_), &Download::add);
}

void Download::add(const QJsonObject& answer)
{
    const QByteArray chunk = QByteArray::fromBase64(answer[u"chunk"].toString().toLatin1());
    if (const auto added = writer_->add(chunk.toStdString()); !added)
        return fail(added.error());
    progress_.bytes += chunk.size();
    progress_.checking = writer_->complete();
    if (listener_.progressed)
        listener_.progressed(progress_);
    if (!writer_->complete())
        return next();
    const auto finished = writer_->finish(listener_.stopped);
    if (!finished)
        return fail(finished.error());
    writer_.reset();
    listener_.ended(finished);
}

void Download::fail(Error error)
{
    if (writer_)
        writer_->discard();
    writer_.reset();
    if (error.kind == Error::Kind::DiskFull)
        error.text +=
            QStringLiteral(". The backup needs about %1: free some space there, or choose another disk")
                .arg(QLocale::c().formattedDataSize(progress_.expectedBytes, 1, QLocale::DataSizeSIFormat))
                .toStdString();
    listener_.ended(error);
}

} // namespace dsmsg::backup
