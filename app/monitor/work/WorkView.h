// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the nodes say about queues, inboxes, bridges, disks and expiries, as plain values. Each list also says
// whether it could be seen, so that a hidden list is never taken for an empty one.
#pragma once

#include <QHash>
#include <QList>
#include <QString>
#include <QVariantMap>

#include "core/client/Http.h"

namespace dsmsg::monitor::work {

/// A queue with ready jobs has no workers if none has asked for this long.
inline constexpr int idleLeastS = 60;

enum class Sight
{
    Awaited, ///< no answer yet
    Seen,
    Hidden, ///< the token lacks the right
    Failed,
};

struct Listing
{
    Sight sight = Sight::Awaited;
    QString problem;    ///< why it is hidden or has failed
    double count = 0;   ///< of all that match, listed or not
    bool older = false; ///< the node cannot sort, filter or sum
    bool whole = true;  ///< false: worse ones may exist beyond those that are listed
};

struct QueueLoad
{
    QString name;
    double waiting = 0; ///< ready jobs, and those that wait for an earlier job with their key
    double running = 0;
    double dead = 0;
    double oldestS = 0;
    double idleS = 0;
    bool paused = false;
    bool counted = true; ///< false: `waiting` is a lower bound
    bool operator==(const QueueLoad&) const = default;
};

struct QueueTotals
{
    double waiting = 0;
    double running = 0;
    double dead = 0;
    double done = 0;
    double queuesWithDead = 0;
};

struct QueuePage : Listing
{
    QList<QueueLoad> queues;
    QueueTotals totals;
};

struct InboxLoad
{
    QString name;
    double waiting = 0;
    double oldestS = -1; ///< -1: the token may not read the inbox
};

struct InboxPage : Listing
{
    QList<InboxLoad> inboxes; ///< the most waiting messages first
    bool counted = true;      ///< false: `waiting` is an upper bound
};

struct Bridge
{
    QString name;
    bool works = true;
    QString trouble; ///< empty if the bridge has only fallen silent
    double setAside = 0;
};

/// A disk of which a node warns.
struct FillingDisk
{
    QString node;
    double fullInS = 0;
    QString advice;
};

/// A certificate, an authority or a token of which a node warns.
struct Expiry
{
    QString node;
    QString kind; ///< as in /status
    double endsTs = 0;
    QString warning;
};

struct View
{
    bool led = false; ///< without a leader the lists are the last known ones
    double nowTs = 0;
    /// `totals` and `count` are those of all queues. The list has the worst by each measure.
    QueuePage queues;
    QueuePage unattended;          ///< the queues without workers
    QHash<QString, double> growth; ///< of the backlogs that grow, in jobs a minute
    bool early = false;            ///< the monitor has not watched long enough to see a growth
    InboxPage inboxes;
    QList<Bridge> bridges;
    QList<Expiry> expiries;
    QList<FillingDisk> disks;
};

/// The answers of GET /queues and GET /inboxes. Any thread.
QueuePage readQueuePage(const client::HttpReply& reply);
InboxPage readInboxPage(const client::HttpReply& reply);
/// Parts of GET /status.
QList<Bridge> readBridges(const QVariantMap& status);
QList<Expiry> readExpiries(const QVariantMap& status);
QList<FillingDisk> readFillingDisk(const QVariantMap& status);

/// A text of users or nodes for use in a sentence: one line, cut, and isolated from its neighbours'
/// direction.
QString quoted(const QString& text, qsizetype lettersMax = 48);

} // namespace dsmsg::monitor::work
