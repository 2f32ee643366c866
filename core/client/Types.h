// SPDX-License-Identifier: MIT
//
// What a program says to a cluster and hears from it, as plain values. A payload stays the JSON text it is
// from end to end: through doubles 12345678901234567890 or 1.0 would come back as another number.
#pragma once

#include <array>
#include <optional>
#include <utility>

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>
#include <QUrl>

#include "core/base/Clock.h"
#include "core/base/Code.h"

namespace dsmsg::client {

/// `text` as a JSON string, quotes included.
QByteArray jsonString(const QString& text);
/// Whether `text` is exactly one JSON value, of any kind.
bool isJsonValue(const QByteArray& text);

/// Whose disks must hold a message before it counts as acknowledged.
enum class Ack
{
    Configured, ///< as the cluster's replication mode says
    Leader,
    Quorum,
    All,
};

/// Cluster time minus a wall clock is within offset +- error.
struct ClockOffset
{
    Duration offset{};
    Duration error{};
};

/// Names and texts, in their order. Names are case-sensitive and may repeat. A message has at most 256
/// headers, a name 1 to 256 bytes of UTF-8, and all names and texts together at most 64 KiB.
using Headers = QList<std::pair<QString, QString>>;

/// Priorities go from -priorityMax to priorityMax. A draft with another one is refused.
constexpr int priorityMax = 9;

/// What becomes of a job when one of its predecessors ends without success.
enum class AfterFailure
{
    Hold, ///< it waits until that predecessor is revived, or until it is run or cancelled itself
    Cancel,
    Run,
};
/// The names of the values of AfterFailure, in their order.
inline constexpr std::array afterFailureNames{"hold", "cancel", "run"};

/// How long a unique name stays taken: until its job has ended, or that job's whole flow.
enum class UniqueFor
{
    Job,
    Flow,
};
/// The names of the values of UniqueFor, in their order.
inline constexpr std::array uniqueForNames{"job", "flow"};

/// The options of one job. An unset one defaults to the queue's setting. Durations are seconds.
struct JobOptions
{
    QString unique{};     ///< while a job of this name is open, the message is not stored; empty: none
    bool replace = false; ///< with `unique`: the message is stored, and cancels the waiting job of its name
    std::optional<quint64> attempts{};
    std::optional<QList<double>> backoff{};
    std::optional<double> maxTime{};
    QString name{};    ///< its kind of work, by which jobs are counted, listed and routed
    QString ref{};     ///< by which its sender finds it; several jobs may have the same
    QString summary{}; ///< a line that lists show instead of the payload
    /// The ids of its predecessors: the jobs, in any queues, that must end first. They are stored already, or
    /// are in the same graph. Needs release 1.2.
    QStringList after{};
    AfterFailure afterFailure = AfterFailure::Hold; ///< needs `after`
    /// The first job of this job's flow that does not succeed cancels the others. This and the next two need
    /// release 2.0.
    bool failFast = false;
    UniqueFor uniqueFor = UniqueFor::Job; ///< needs `unique`
    QString flow{}; ///< the id of a job whose flow this one joins, with the rest of its graph

    bool isEmpty() const
    {
        return unique.isEmpty() && !replace && !attempts && !backoff && !maxTime && name.isEmpty() &&
               ref.isEmpty() && summary.isEmpty() && after.isEmpty() && afterFailure == AfterFailure::Hold &&
               !failFast && uniqueFor == UniqueFor::Job && flow.isEmpty();
    }
};

/// A message to send. Names and ids are up to 256 bytes of UTF-8, a payload up to 1 MiB, or as the nodes are
/// set. A draft that a node could not take as it is written is refused, with the name of the member.
struct Draft
{
    QString msgId; ///< deduplicated: a repeat gets the first one's seq; empty: the client draws one
    QString sender;            ///< empty: "unknown"
    QString recipient;         ///< required; "all" makes it a broadcast
    QByteArray payload;        ///< one JSON value, sent byte for byte; jsonString() makes one of a text
    std::optional<double> ts;  ///< seconds since the Unix epoch, by the clock of `clock`; none: now
    std::optional<double> ttl; ///< seconds until it expires; none: as long as the cluster keeps messages
    Ack ack = Ack::Configured;
    std::optional<ClockOffset>
        clock{}; ///< the offset of the clock that `ts` is from; none: the local clock, as measured
    /// Set: `payload` is a body of that type, of any bytes, and comes back as such from /messages/{seq}/body.
    /// At least a majority acknowledges it. Without `ts`, it is stamped with the cluster's time.
    QByteArray contentType{};
    QString key{};                 ///< a queue keeps the order of messages with the same key; empty: none
    std::optional<double> delay{}; ///< seconds until a queue may hand it out; excludes `at`
    std::optional<double> at{};    ///< when a queue may hand it out: seconds since the Unix epoch
    Headers headers{};
    std::optional<int> priority{}; ///< -9 to 9: a queue hands out higher ones first; none: 0
    QString group{};               ///< a queue serves groups of equal priority round-robin; empty: none
    QString idSpace{};             ///< of `msgId`; only administrators may name another; empty: the token's
    JobOptions job{};
    bool briefId = false; ///< nothing repeats it later, so its id is forgotten when it is removed
    /// A full cluster takes it, because a job cannot end without it. None: true during the call of a worker's
    /// handler, and else as Client::Options::fromJob.
    std::optional<bool> fromJob{};
    /// If `msgId` belongs to a message with another recipient or content, that message stays and this one
    /// counts as its duplicate. False: this one is refused with Code::Conflict.
    bool keepFirst = false;
};

/// The graph "these in parallel, then that", for Client::sendGraph() or QueueResult::send. A draft of
/// `parallel` without an id gets the id of `then`, or else a random one, followed by a slash and its number.
/// With an id from `then`, it also gets Draft::keepFirst from it.
QList<Draft> parallelThen(QList<Draft> parallel, Draft then);

/// Where and on which disks a message is.
struct Receipt
{
    quint64 term = 0;
    quint64 index = 0;
    QStringList durableOn; ///< node ids
};

enum class SendOutcome
{
    Acknowledged, ///< stored as the cluster's replication mode promises
    Committed,    ///< a majority holds it, the wider quorum asked for does not: it will not be lost, nor be
                  ///< rejected
    Rejected,     ///< certainly not stored by any attempt
    Unknown,      ///< may be stored; sending it again with the same id is safe
    Refused,      ///< certainly not stored, and not retried; with Code::NoRoom it may be taken later
};

struct SendResult
{
    SendOutcome outcome = SendOutcome::Rejected;
    QString msgId;
    quint64 seq = 0;        ///< Acknowledged and Committed only
    bool duplicate = false; ///< the id was known: seq and receipt are the first copy's
    bool committed = false; ///< false when a single node vouches for it (replication mode async)
    std::optional<Receipt> receipt;
    QUrl node;      ///< who gave the last answer
    QString reason; ///< in words; empty when acknowledged
    int attempts = 0;
    Milliseconds elapsed{0}; ///< from the call to send() to now, waits included
    QByteArray body;         ///< the last answer as received; empty when there was none
    bool noAccess = false;   ///< Refused for lack of a valid token, as any other message would be
    bool differs = false;    ///< with Draft::keepFirst: `duplicate`, but the first copy has other content
    /// The node refused the message itself: its form, its size or its id. False: it was refused for a missing
    /// right, for lack of room, or by a proxy, and the same message succeeds once that is corrected.
    bool messageAtFault = false;
    int status = 0; ///< Refused: the HTTP status that POST /send gives for it

    /// Refused because a message with other content has this id.
    bool isConflict() const { return messageAtFault && status == 409; }
    bool isStored() const
    {
        return outcome == SendOutcome::Acknowledged || outcome == SendOutcome::Committed;
    }
    bool expired = false; ///< `duplicate`, and the first copy has been removed
    Code code = Code::None; ///< classifies `reason`; None when acknowledged, or when no node has answered
    bool alreadyOpen =
        false; ///< `duplicate` by its unique name: `seq` and `msgId` are the open job of that name
};

/// The numbers by which messages are read.
enum class Order
{
    Seq,      ///< as they were committed
    Delivery, ///< as they were sent, by the cluster's time; what still waits for its delivery is left out
};

struct MessagesQuery
{
    Order order = Order::Seq;
    std::optional<quint64> after;  ///< only messages with a greater number in that order
    std::optional<quint64> before; ///< only with a smaller one, the newest first; excludes `after`
    quint32 limit = 50;            ///< at most; a node may return fewer, see Page::nextAfter
    QString sender;                ///< exact; empty: any
    QString recipient;             ///< exact; empty: any
    QString msgId;                 ///< only the message of this id; empty: any
    std::optional<double> fromTs;  ///< only from this time on: seconds since the Unix epoch, corrected
    std::optional<double> toTs;    ///< only before this time
    std::optional<quint64> minSeq; ///< from a node that has at least this seq, also with local reads
    Milliseconds wait{0};          ///< up to 60 s: an empty page waits so long for a first message
    QString clusterId{};           ///< of the page that `after` came from; empty: not known
    /// The id space of `msgId`. Empty: the common one; none: that of the token.
    std::optional<QString> idSpace{};
    QString filter{}; ///< of recipients, such as "orders/+/paid" or "orders/#"; empty: any
    /// On an empty page, Page::nextAfter skips the messages that did not match.
    bool advances = false;
    /// Fails unless the token may read every recipient that the query matches. Otherwise a page leaves out
    /// what the token may not read.
    bool isComplete = false;
};

/// A payload as bytes, with their type.
struct Body
{
    QByteArray bytes;
    QByteArray contentType;
};

struct Message
{
    quint64 seq = 0;
    quint64 deliverySeq = 0; ///< 0: not delivered yet
    QString msgId;
    QString sender;
    QString recipient;
    QByteArray payload;     ///< the JSON value as it was sent
    double correctedTs = 0; ///< seconds since the Unix epoch
    QByteArray json;        ///< the whole message as the node wrote it
    QString key{};          ///< as in Draft; empty: none
    Headers headers{};      ///< the texts of a repeated name follow each other, where it first appeared
    int priority = 0;
    QString group{};   ///< empty: none
    QString idSpace{}; ///< `msgId` is unique within it; empty: the common one
    QString jobName{}; ///< these three are those of JobOptions
    QString jobRef{};
    QString jobSummary{};

    /// An id that also tells id spaces apart: `msgId` in the common space, and else "@SPACE/ID". The
    /// characters % and / in SPACE are written as in a URL.
    QString uniqueId() const;
    /// The payload for a person: a string without its quotes, everything else as it is.
    QString payloadText() const;
    /// The bytes that were sent with a content type, or else the payload as application/json.
    Body body() const;
    quint64 number(Order order) const { return order == Order::Seq ? seq : deliverySeq; }
};

/// A predecessor or a successor of a job.
struct RelatedJob
{
    QString id;
    quint64 seq = 0;
    QString queue;
    QString state;        ///< open, done, dead, failed, cancelled, purged or removed
    QByteArray result;    ///< of a predecessor: one JSON value; empty: none
    QString reason;       ///< why a predecessor has ended without success
    QByteArray json;      ///< all of this as the node wrote it
    bool removed = false; ///< it was done, and its message is no longer kept, nor any result
};

/// Messages that were removed, by a rule of retention or their ttl, before they were read.
struct MessageGap
{
    quint64 after = 0;     ///< the last number before them
    quint64 firstKept = 0; ///< the first number after them
    quint64 removed = 0;   ///< how many
    bool filtered = false; ///< the query has a filter, so the number of missed messages is unknown
    QString text;          ///< the gap as a sentence
};

struct Page
{
    QList<Message> messages;           ///< ascending by seq, or by deliverySeq; descending with `before`
    std::optional<quint64> nextAfter;  ///< `after` for the next page
    std::optional<quint64> nextBefore; ///< `before` for the next page; none: there is no older one
    QUrl node;
    QString clusterId{};             ///< the cluster of these numbers; empty: the node does not report it
    std::optional<MessageGap> gap{}; ///< between `after` and the last of `messages`
    /// Set when the query's `after` belongs to another cluster. A restored cluster reuses numbers, and this
    /// page begins after the last one that both share.
    std::optional<quint64> renumberedAfter{};
};

/// One node's answer to GET /status.
struct NodeStatus
{
    QString nodeId;
    QString role; ///< "Leader", "Follower" or "Candidate"
    quint64 term = 0;
    QString leaderId; ///< empty when it knows none
    QUrl leaderUrl;   ///< same
    quint64 commitIndex = 0;
    quint64 committedSeq = 0;            ///< the seq of the last message this node can show
    std::optional<quint64> deliveredSeq; ///< how many of them it has delivered, where it tells
    QString mode;
    int peersAlive = 0;
    int peers = 0;
    QString explain; ///< why something does not go on; empty when all is well
    quint64 appliedIndex = 0;
    QString stateHash; ///< running hash of the state at appliedIndex; empty when the node does not tell
    QByteArray json;   ///< the whole answer
};

} // namespace dsmsg::client

// A QList may move these as bytes, so no member may point into itself, as a std::string does.
Q_DECLARE_TYPEINFO(dsmsg::client::Draft, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(dsmsg::client::SendResult, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(dsmsg::client::Message, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(dsmsg::client::RelatedJob, Q_RELOCATABLE_TYPE);
