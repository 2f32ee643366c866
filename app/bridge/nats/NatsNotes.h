// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a bridge has set aside, as keys in the bucket of the positions, which the limits of the stream do not
// touch. NAME.aside.ID.note names the message and the reason. A message from NATS is copied, too: subject and
// headers to NAME.aside.ID.head-1, and the payload to NAME.aside.ID.payload-1. The copy has no headers of its
// own, so a payload of exactly `max_payload` fits; where a limit is lower, -2 and more follow.
//
// ID is derived from the message, so a note that is written twice is stored once.
#pragma once

#include <QHash>

#include "app/bridge/Engines.h"
#include "app/bridge/nats/NatsStream.h"

namespace dsmsg::bridge {

class NatsNotes
{
public:
    struct Note
    {
        QString id; ///< letters, digits and hyphens
        SetAside text;
        std::optional<NatsStored> copy{};
    };

    NatsNotes(Nats& nats, const QString& bridge);

    /// Writes the notes, and waits until the bucket has stored all of them.
    Result<void> write(const QList<Note>& notes);
    /// Counts the notes that are not deleted. Reads the changes since the last call, for two seconds at most.
    Result<quint64> count();
    /// Lists the notes, the oldest first.
    Result<QList<SetAside>> list();
    /// Clears the cache, because a new connection may find another bucket.
    void forget();

private:
    struct Known
    {
        quint64 revision = 0;
        SetAside text;
    };

    Result<void> publishInParts(const QByteArray& subject, const QByteArray& bytes, qint64 partMax);
    Result<void> awaitStored();
    Result<bool> readOn();
    QByteArray filter() const { return prefix_ + "*.note"; }

    Nats& nats_;
    const NatsStream bucket_;
    const QByteArray prefix_;
    QHash<QString, Known> known_; ///< by subject
    quint64 read_ = 0;            ///< revision of the bucket up to which `known_` is right
};

/// Lists the messages that the bridge has set aside, for Engine::listSetAside.
Result<QList<SetAside>> listNatsNotes(const BridgeSettings& bridge);

} // namespace dsmsg::bridge
