// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/nats/NatsCreate.h"

#include "app/bridge/nats/NatsPositions.h"
#include "app/bridge/nats/NatsSubjects.h"

namespace dsmsg::bridge {

namespace {

constexpr int replicasUsual = 3;

/// Quotes the text for a shell.
QString quotedWord(QString text)
{
    return QLatin1Char('\'') + text.replace(QLatin1Char('\''), QLatin1String("'\\''")) + QLatin1Char('\'');
}

/// Creates the stream with the configured number of replicas. The default is three, or one on a single
/// server.
Result<void> addStream(const Nats& nats, const BridgeSettings& bridge, const QByteArray& subject)
{
    const QByteArray name = bridge.option("stream").toUtf8();
    const char* subjects = subject.constData();
    jsStreamConfig config;
    jsStreamConfig_Init(&config);
    config.Name = name.constData();
    config.Subjects = &subjects;
    config.SubjectsLen = 1;
    config.Storage = js_FileStorage;
    const QString wanted = bridge.option("replicas");
    config.Replicas = wanted.isEmpty() ? replicasUsual : wanted.toInt();
    jsErrCode error{};
    natsStatus status = js_AddStream(nullptr, nats.jetStream(), &config, nullptr, &error);
    if (wanted.isEmpty() && error == JSStreamReplicasNotSupportedErr) {
        config.Replicas = 1;
        status = js_AddStream(nullptr, nats.jetStream(), &config, nullptr, &error);
    }
    if (status != NATS_OK)
        return nats.failure(status, "the stream " + name.toStdString() + " cannot be created");
    return {};
}

Result<void> addBucket(const Nats& nats, int replicas)
{
    kvConfig config;
    kvConfig_Init(&config);
    config.Bucket = natsPositionBucket;
    config.Replicas = replicas;
    kvStore* bucket = nullptr;
    const natsStatus status = js_CreateKeyValue(&bucket, nats.jetStream(), &config);
    kvStore_Destroy(bucket);
    if (status != NATS_OK)
        return nats.failure(status, "the bucket for positions cannot be created");
    return {};
}

bool isMissing(const Result<NatsStreamInfo>& stream)
{
    return !stream && stream.error().kind == Error::Kind::NotFound;
}

} // namespace

Result<QStringList> createStreams(const BridgeSettings& bridge)
{
    const NatsSubjects subjects(bridge.option("subject"));
    Nats nats(bridge);
    if (auto opened = nats.open(); !opened)
        return opened.error();
    const QString name = bridge.option("stream");
    auto stream = NatsStream(nats, name.toUtf8()).info();
    const bool isNew = isMissing(stream);
    if (isNew) {
        if (subjects.filter() == ">")
            return Error{Error::Kind::Invalid,
                         "there is no stream " + name.toStdString() +
                             ", and a new one needs a subject, such as \"orders.{recipient}\""};
        if (auto added = addStream(nats, bridge, subjects.filter()); !added)
            return added.error();
        stream = NatsStream(nats, name.toUtf8()).info();
    }
    if (!stream)
        return stream.error();
    QStringList made;
    const int replicas = stream->config.value(u"num_replicas").toInt(1);
    if (isNew)
        made << QStringLiteral("nats stream add %1 --subjects=%2 --storage=file --replicas=%3 --defaults")
                    .arg(quotedWord(name), quotedWord(QString::fromUtf8(subjects.filter())))
                    .arg(replicas);
    const auto bucket = NatsStream(nats, natsPositionStream).info();
    if (!bucket && !isMissing(bucket))
        return bucket.error();
    if (!bucket) {
        if (auto added = addBucket(nats, replicas); !added)
            return added.error();
        made << QStringLiteral("nats kv add %1 --replicas=%2")
                    .arg(QLatin1String(natsPositionBucket))
                    .arg(replicas);
    }
    return made;
}

} // namespace dsmsg::bridge
