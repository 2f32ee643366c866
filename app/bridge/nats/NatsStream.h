// SPDX-License-Identifier: GPL-3.0-or-later
//
// Requests to a stream of JetStream, which its leader answers. They go through Nats::ask(), which names a
// missing permission at once and keeps the deadline; the functions of libnats do neither.
#pragma once

#include <optional>

#include <QByteArrayList>

#include "app/bridge/nats/Nats.h"

namespace dsmsg::bridge {

/// A message in a stream. Times are nanoseconds since 1970, by the clock of the stream's leader.
struct NatsStored
{
    quint64 sequence = 0;
    qint64 time = 0; ///< the same in every replica and backup
    QByteArray subject;
    QByteArray headers; ///< lines, each ending in CR LF
    QByteArray payload;

    /// The decoded value of the first header with this name. Empty: there is none.
    QString header(const char* name) const;
};
using NatsFound = Result<std::optional<NatsStored>>;

/// A block of headers without its first line, which has the version, and without its empty last line.
QByteArray natsHeaderLines(const QByteArray& block);

struct NatsStreamInfo
{
    /// Name and `created`. It identifies no stream: `created` changes after an edit and a restart, and stays
    /// when a stream in memory begins again.
    QString label;
    QJsonObject config;
    bool isClustered = false;
    quint64 first = 0; ///< sequence; that of the next message if the stream is empty, or 0 if it is new
    quint64 last = 0;  ///< sequence, also if the message was removed
    qint64 firstTime = 0;
    qint64 lastTime = 0;

    QByteArrayList subjects() const;
    /// A limit of the configuration, such as max_bytes. The greatest number if the limit is not set.
    qint64 limit(QStringView name) const;
    /// What `last` is in a new stream: 0, unless it has a `first_seq`.
    quint64 lastWhenNew() const;
    /// How far the last sequence that the server expects is ahead of `last`. `refusal` must be older than
    /// this info. In NATS 2.10 a stream without replicas also counts messages that a full account refuses.
    quint64 leadOfCounter(const NatsAnswer& refusal) const;
    bool hasNameOf(const QString& otherLabel) const;
};

class NatsStream
{
public:
    NatsStream(Nats& nats, QByteArray name);

    const QByteArray& name() const { return name_; }
    /// Error::Kind::NotFound: there is no such stream.
    Result<NatsStreamInfo> info() const;
    /// The subjects that match the filter and have messages. None: too many for one answer.
    Result<std::optional<QStringList>> subjectsInUse(const QByteArray& filter) const;

    NatsFound at(quint64 sequence) const;
    NatsFound lastOf(const QByteArray& subject) const;
    NatsFound firstFrom(quint64 sequence, const QByteArray& filter) const;
    /// As firstFrom(), but only sequence and time are certain. It works with a message of any size, and with
    /// the permissions for consumers alone.
    NatsFound placeFrom(quint64 sequence, const QByteArray& filter) const;
    using Search = decltype(&NatsStream::firstFrom);
    /// The last message that is left of those up to this sequence.
    NatsFound lastUpTo(quint64 sequence, Search search = &NatsStream::firstFrom) const;

    /// Makes a consumer that begins at this sequence, and ends soon after its subscription.
    Result<NatsSubscription> subscribe(quint64 sequence, const QByteArray& filter,
                                       jsSubOptions options) const;

private:
    Result<NatsAnswer> ask(const char* operation, const QJsonObject& question) const;
    NatsFound get(const QJsonObject& question) const;

    Nats& nats_;
    const QByteArray name_;
};

} // namespace dsmsg::bridge
