// SPDX-License-Identifier: GPL-3.0-or-later
//
// How often each kind of thing happened. A simulator that never produces a fault proves nothing about it, so
// a kind that stays at zero over many seeds fails the run, and the figures are printed.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/raft/Message.h"

namespace dsmsg::sim {

/// One table for the enumerators and the names that are printed.
#define DSMSG_SIM_KINDS(X)                                                                                   \
    X(FaultCrash, "fault: process killed")                                                                   \
    X(FaultPowerCut, "fault: power cut")                                                                     \
    X(FaultPowerCutAll, "fault: power cut of all nodes")                                                     \
    X(FaultLongOutage, "fault: all nodes down for over a minute")                                            \
    X(FaultMidWrite, "fault: crash in the middle of a write")                                                \
    X(FaultRestart, "fault: restarted after a crash")                                                        \
    X(FaultWipe, "fault: disk wiped")                                                                        \
    X(FaultWipeEarly, "fault: disk wiped before all had formed")                                             \
    X(FaultSetBack, "fault: disk set back to an older copy")                                                 \
    X(FaultPause, "fault: node frozen")                                                                      \
    X(FaultIsolate, "fault: node isolated")                                                                  \
    X(FaultSplit, "fault: network split in two")                                                             \
    X(FaultOneWay, "fault: links cut one way")                                                               \
    X(FaultBridge, "fault: two halves and a bridge")                                                         \
    X(FaultLinkFlap, "fault: connection reset")                                                              \
    X(FaultDelay, "fault: delay storm")                                                                      \
    X(FaultLoss, "fault: packet loss")                                                                       \
    X(FaultDuplication, "fault: duplication")                                                                \
    X(FaultReorder, "fault: reordering")                                                                     \
    X(FaultDiskSlow, "fault: slow disk")                                                                     \
    X(FaultDiskStall, "fault: stalled disk")                                                                 \
    X(FaultDiskFull, "fault: disk full")                                                                     \
    X(FaultReadFails, "fault: one disk cannot be read")                                                      \
    X(FaultReadsFailOnTwo, "fault: two disks cannot be read")                                                \
    X(FaultReadsFailOnAll, "fault: no disk can be read")                                                     \
    X(FaultDamage, "fault: data damaged")                                                                    \
    X(FaultReadsLate, "fault: log read late")                                                                \
    X(FaultSlowApply, "fault: slow apply thread")                                                            \
    X(FaultClockDrift, "fault: clock drifts")                                                                \
    X(FaultClockLeap, "fault: clock leaps forward")                                                          \
    X(FaultSleep, "fault: machine sleeps, its clocks go on")                                                 \
    X(FaultClockJump, "fault: wall clock set")                                                               \
    X(FaultClockSlew, "fault: wall clock slewed")                                                            \
    X(FaultClockYears, "fault: wall clocks set years ahead")                                                 \
    X(FaultInstallStaging, "fault: crash with a piece of a snapshot staged")                                 \
    X(FaultInstallStaged, "fault: crash with a whole snapshot staged")                                       \
    X(FaultInstallReset, "fault: crash after the log began anew, before the state was swapped")              \
    X(FaultInstallSwapped, "fault: crash right after the state was swapped")                                 \
    X(FaultInstallLeader, "fault: leader lost in the middle of a snapshot")                                  \
    X(OrderAddVoter, "order: add a voter")                                                                   \
    X(OrderAddLearner, "order: add a learner")                                                               \
    X(OrderPromote, "order: promote a learner")                                                              \
    X(OrderDemote, "order: demote a voter")                                                                  \
    X(OrderRemove, "order: remove a member")                                                                 \
    X(OrderRemoveLeader, "order: remove the leader")                                                         \
    X(OrderReplace, "order: replace a voter in one step")                                                    \
    X(OrderSeveral, "order: several changes in one step")                                                    \
    X(OrderTransferTo, "order: hand leadership to a named voter")                                            \
    X(OrderTransferBest, "order: hand leadership to the most advanced voter")                                \
    X(OrderRefused, "order refused")                                                                         \
    X(OrderBesideDead, "order taken although a voter is down")                                               \
    X(OrderWouldStop, "order refused that would cost the majority")                                          \
    X(AcknowledgedInSaferMode, "an asynchronous leader awaited a quorum for another voter's sake")           \
    X(TransferDone, "leadership arrived where it was to go")                                                 \
    X(RoleFollower, "role: became follower")                                                                 \
    X(RolePreCandidate, "role: became pre-candidate")                                                        \
    X(RoleCandidate, "role: became candidate")                                                               \
    X(RoleLeader, "role: became leader")                                                                     \
    X(StepDown, "role: leader stepped down")                                                                 \
    X(Formed, "cluster formed")                                                                              \
    X(MemberBound, "late slot bound")                                                                        \
    X(DiskStallSeen, "core reported a stalled disk")                                                         \
    X(SetBackSeen, "core found out that a disk was set back")                                                \
    X(SentRequestPreVote, "sent: pre-vote request")                                                          \
    X(SentRequestVote, "sent: vote request")                                                                 \
    X(SentPreVoteReply, "sent: pre-vote reply")                                                              \
    X(SentVoteReply, "sent: vote reply")                                                                     \
    X(SentAppend, "sent: append")                                                                            \
    X(SentAppendReply, "sent: append reply")                                                                 \
    X(SentHeartbeat, "sent: heartbeat")                                                                      \
    X(SentHeartbeatReply, "sent: heartbeat reply")                                                           \
    X(SentTimeoutNow, "sent: timeout-now")                                                                   \
    X(SentReadIndexRequest, "sent: read index request")                                                      \
    X(SentReadIndexReply, "sent: read index reply")                                                          \
    X(SentInstallSnapshot, "sent: snapshot piece")                                                           \
    X(SentInstallSnapshotReply, "sent: snapshot reply")                                                      \
    X(DroppedRequestPreVote, "lost: pre-vote request")                                                       \
    X(DroppedRequestVote, "lost: vote request")                                                              \
    X(DroppedPreVoteReply, "lost: pre-vote reply")                                                           \
    X(DroppedVoteReply, "lost: vote reply")                                                                  \
    X(DroppedAppend, "lost: append")                                                                         \
    X(DroppedAppendReply, "lost: append reply")                                                              \
    X(DroppedHeartbeat, "lost: heartbeat")                                                                   \
    X(DroppedHeartbeatReply, "lost: heartbeat reply")                                                        \
    X(DroppedTimeoutNow, "lost: timeout-now")                                                                \
    X(DroppedReadIndexRequest, "lost: read index request")                                                   \
    X(DroppedReadIndexReply, "lost: read index reply")                                                       \
    X(DroppedInstallSnapshot, "lost: snapshot piece")                                                        \
    X(DroppedInstallSnapshotReply, "lost: snapshot reply")                                                   \
    X(TwiceRequestPreVote, "duplicated: pre-vote request")                                                   \
    X(TwiceRequestVote, "duplicated: vote request")                                                          \
    X(TwicePreVoteReply, "duplicated: pre-vote reply")                                                       \
    X(TwiceVoteReply, "duplicated: vote reply")                                                              \
    X(TwiceAppend, "duplicated: append")                                                                     \
    X(TwiceAppendReply, "duplicated: append reply")                                                          \
    X(TwiceHeartbeat, "duplicated: heartbeat")                                                               \
    X(TwiceHeartbeatReply, "duplicated: heartbeat reply")                                                    \
    X(TwiceTimeoutNow, "duplicated: timeout-now")                                                            \
    X(TwiceReadIndexRequest, "duplicated: read index request")                                               \
    X(TwiceReadIndexReply, "duplicated: read index reply")                                                   \
    X(TwiceInstallSnapshot, "duplicated: snapshot piece")                                                    \
    X(TwiceInstallSnapshotReply, "duplicated: snapshot reply")                                               \
    X(DeliveredLate, "delivered to a later run of the receiver")                                             \
    X(Hello, "hello exchanged")                                                                              \
    X(Disconnect, "disconnection noticed")                                                                   \
    X(VoteGranted, "vote granted")                                                                           \
    X(VoteDenied, "vote denied")                                                                             \
    X(AppendRefused, "append refused: logs differ")                                                          \
    X(AppendNoSpace, "append refused: disk full")                                                            \
    X(Truncation, "log truncated")                                                                           \
    X(MembersChanging, "change of members begun")                                                            \
    X(MembersChanged, "change of members committed")                                                         \
    X(LevelRaised, "all members read more than before")                                                      \
    X(ConfigurationRolledBack, "change of members rolled back")                                              \
    X(RemovedSeen, "node learnt that it was removed")                                                        \
    X(Transferring, "transfer begun or given up")                                                            \
    X(Compacted, "log compacted")                                                                            \
    X(CompactedStart, "restart with a compacted log")                                                        \
    X(SnapshotSending, "follower needs a snapshot")                                                          \
    X(SnapshotPiece, "snapshot piece read")                                                                  \
    X(SnapshotUnread, "snapshot piece not readable")                                                         \
    X(SnapshotResumed, "snapshot resumed after a restart")                                                   \
    X(SnapshotBookmarked, "snapshot: leaves of queues in several pieces")                                    \
    X(SnapshotDropped, "snapshot: dropped for lack of space")                                                \
    X(SnapshotRemovals, "snapshot: removals named before the last piece")                                    \
    X(SmallDiskFull, "a small disk is full of messages")                                                     \
    X(SnapshotRewound, "snapshot: leaves of queues begun again")                                             \
    X(SnapshotAccepted, "snapshot complete")                                                                 \
    X(Installed, "state swapped for a snapshot")                                                             \
    X(InstallCompleted, "install completed at start")                                                        \
    X(Readmitted, "wiped node is a voter again")                                                             \
    X(DamageWaits, "damaged data kept: the others do not hold it all")                                       \
    X(DamageSetAside, "damaged data set aside")                                                              \
    X(BegunAnew, "node that was set back began anew")                                                        \
    X(GroupCommit, "one completion for several writes")                                                      \
    X(WriteLost, "crash lost a write")                                                                       \
    X(WriteSurvived, "crash after an unreported write reached the disk")                                     \
    X(LogReadServed, "log read served")                                                                      \
    X(LogReadEmpty, "log read failed")                                                                       \
    X(Replayed, "entries replayed after a power cut")                                                        \
    X(ShortTail, "restart with part of the log in memory")                                                   \
    X(Acknowledged, "client: acknowledged")                                                                  \
    X(AcknowledgedDuplicate, "client: duplicate answered with the first seq")                                \
    X(Redirected, "client: redirected")                                                                      \
    X(RefusedNotReady, "client: leader not serving yet")                                                     \
    X(RefusedBusy, "client: leader busy")                                                                    \
    X(RefusedDiskFull, "client: leader's disk full")                                                         \
    X(RefusedHandingOver, "client: leadership is being handed over")                                         \
    X(WatermarkAlone, "watermark moved by an entry of its own")                                              \
    X(DeliveryForced, "delivery forced")                                                                     \
    X(MessageLate, "message late: its time had been delivered")                                              \
    X(MessageReordered, "message delivered after one that was committed later")                              \
    X(InboxRead, "inbox: messages read")                                                                     \
    X(InboxEmpty, "inbox: nothing new")                                                                      \
    X(InboxAcked, "inbox: cursor moved")                                                                     \
    X(InboxAckBehind, "inbox: acknowledged what was acknowledged before")                                    \
    X(InboxAckBeyond, "inbox: acknowledged beyond the last message")                                         \
    X(InboxAckFailed, "inbox: acknowledgement refused or unknown")                                           \
    X(InboxAcksMerged, "inbox: several acknowledgements by one order")                                       \
    X(InboxCursorSet, "inbox: cursor set")                                                                   \
    X(JobsTaken, "queue: messages taken")                                                                    \
    X(JobsNone, "queue: nothing to take")                                                                    \
    X(JobsForwarded, "queue: answered through another node")                                                 \
    X(JobsCancelled, "queue: a worker left while it waited")                                                 \
    X(JobsSettled, "queue: results counted")                                                                 \
    X(JobsLost, "queue: a lease counted no more")                                                            \
    X(JobsRevived, "queue: dead messages revived")                                                           \
    X(JobsPurged, "queue: purged")                                                                           \
    X(JobsForgotten, "queue: forgotten")                                                                     \
    X(JobsSendInvalid, "queue: results refused for the times of a message")                                  \
    X(JobsNoRoom, "queue: take refused, no room")                                                            \
    X(JobsReported, "queue: numbers reported")                                                               \
    X(JobsShown, "queue: a job listed")                                                                      \
    X(JobsChanged, "queue: a job cancelled or rescheduled")                                                  \
    X(JobsStopped, "queue: a running job cancelled")                                                         \
    X(JobsRerun, "queue: a job run again")                                                                   \
    X(JobsYielded, "queue: a job not stored, for its unique name")                                           \
    X(JobsLimited, "queue: paused or limited")                                                               \
    X(JobsTicked, "queue: a tick of a schedule sent")                                                        \
    X(InboxCursorRemoved, "inbox: cursor removed")                                                           \
    X(GraphSent, "graph: sent")                                                                              \
    X(GraphRepeated, "graph: a repeat answered")                                                             \
    X(GraphRefused, "graph: refused for a cycle, or an unknown or removed id")                               \
    X(GraphOfWorker, "graph: sent with a result")                                                            \
    X(GraphResultTaken, "graph: a job taken with a predecessor's result")                                    \
    X(GraphFailureTaken, "graph: a job taken after a predecessor without success")                           \
    X(GraphHeld, "graph: a held job shown")                                                                  \
    X(GraphRunRegardless, "graph: a held job run by an operator")                                            \
    X(GraphCancelled, "graph: a job cancelled by the end of a predecessor")                                  \
    X(FlowCancelled, "flow: cancelled")                                                                      \
    X(FlowRetried, "flow: retried")                                                                          \
    X(FlowFailedFast, "flow: failed fast")                                                                   \
    X(FlowOutputStaged, "flow: an output stored in parts")                                                   \
    X(GroupChanged, "group: exception changed")                                                              \
    X(GroupPutOff, "group: put off by a worker")                                                             \
    X(GroupAtConcurrency, "group: concurrency reached")                                                      \
    X(GroupAtRate, "group: rate reached")                                                                    \
    X(GroupPassedOver, "group: others served during its pause")                                              \
    X(RoomSet, "room: set")                                                                                  \
    X(RoomCleared, "room: cleared")                                                                          \
    X(RoomUncounted, "room: a node counts its accounts anew")                                                \
    X(RoomTrimmed, "room: message trimmed")                                                                  \
    X(RoomRefused, "room: message refused")                                                                  \
    X(RoomDrained, "room: a full cluster drained, and took messages again")                                  \
    X(RuleSet, "retention: rule set")                                                                        \
    X(RuleCleared, "retention: rule cleared")                                                                \
    X(RemovedByTtl, "retention: message removed, its ttl had ended")                                         \
    X(RemovedByAge, "retention: message removed by age")                                                     \
    X(RealStorage, "a cluster on the product's storage")                                                     \
    X(RemovedByCount, "retention: message removed by count")                                                 \
    X(RemovedByBytes, "retention: message removed by bytes")                                                 \
    X(RemovedAsDone, "retention: message removed, its job was done")                                         \
    X(IdForgotten, "retention: id forgotten")                                                                \
    X(IdStoredAgain, "retention: message stored under a forgotten id")                                       \
    X(PassedOverNotDue, "retention: message passed over that has a time and no queue")                       \
    X(SentPeerMessage, "sent: messages for the leader, or what became of them")                              \
    X(DroppedPeerMessage, "lost: messages for the leader, or what became of them")                           \
    X(TwicePeerMessage, "duplicated: messages for the leader, or what became of them")                       \
    X(AcknowledgedElsewhere, "client: acknowledged by a node that passed the message on")                    \
    X(AcknowledgedExpired, "client: duplicate of a removed message answered")                                \
    X(AcknowledgedByLeader, "client: acknowledged by the leader alone")                                      \
    X(ForesightKept, "client: and so it came")                                                               \
    X(ForesightLost, "client: and lost with the leader")                                                     \
    X(AcknowledgedByAll, "client: acknowledged by all voters")                                               \
    X(CommittedTooFew, "client: committed, on fewer disks than asked for")                                   \
    X(OutcomeUnknown, "client: outcome unknown")                                                             \
    X(DeniedInvalid, "client: denied for its times")                                                         \
    X(EdgeAcknowledged, "client: acknowledged with a time at the edge of its range")                         \
    X(EntryRefused, "leader kept an entry out of the log")                                                   \
    X(DeniedUnauthenticated, "client: denied, no valid token")                                               \
    X(DeniedForbidden, "client: denied, its token lacks the right")                                          \
    X(DeniedConflict, "client: denied, the id belongs to another message")                                   \
    X(IdOfRemovedReused, "client: sent the id of a removed message to another recipient")                    \
    X(TokenMade, "tokens: one made")                                                                         \
    X(TokenRevoked, "tokens: one revoked")                                                                   \
    X(TokensBehind, "tokens: a node knows that it is behind")                                                \
    X(TokensBlank, "tokens: a node knows nothing of the cluster that has them")                              \
    X(ClientTimeout, "client: timed out")                                                                    \
    X(ClientRetry, "client: retried with the same id")                                                       \
    X(LateDuplicate, "client: sent again after the acknowledgement")                                         \
    X(ReadOnLeader, "client: linearizable read on the leader")                                               \
    X(ReadOnFollower, "client: linearizable read elsewhere")                                                 \
    X(ReadLeaderLevel, "client: leader-level read")                                                          \
    X(ReadMinSeq, "client: read from a seq on")                                                              \
    X(ReadLocal, "client: local read")                                                                       \
    X(ReadRefused, "client: read refused or too late")                                                       \
    X(ReadTimeout, "client: read timed out")                                                                 \
    X(SentTimeProbe, "sent: question for the time")                                                          \
    X(SentTimeReply, "sent: answer with the time")                                                           \
    X(DroppedTimeProbe, "lost: question for the time")                                                       \
    X(DroppedTimeReply, "lost: answer with the time")                                                        \
    X(TwiceTimeProbe, "duplicated: question for the time")                                                   \
    X(TwiceTimeReply, "duplicated: answer with the time")                                                    \
    X(TimeReplyUnasked, "time: answer to no open question")                                                  \
    X(TimeTaken, "time: exchange taken")                                                                     \
    X(TimeTooSlow, "time: exchange rejected, too slow")                                                      \
    X(TimeOfAnotherTime, "time: exchange rejected, across a jump")                                           \
    X(TimeOutlier, "time: exchange is an outlier")                                                           \
    X(TimeOfNewRun, "time: peer was started anew")                                                           \
    X(TimeJumpTold, "time: peer tells that its wall clock jumped")                                           \
    X(ClockJumpNoticed, "time: jump of the own wall clock noticed")                                          \
    X(TimeSynchronized, "time: synchronised")                                                                \
    X(TimeSynchronizationLost, "time: synchronisation lost")                                                 \
    X(TimeKnownInPart, "time: synchronised without the clock of every voter")                                \
    X(TimeRoundGood, "time: round on demand answered")                                                       \
    X(TimeRoundBad, "time: round on demand answered by nobody")                                              \
    X(ClockSlewNoticed, "time: slewing of the own wall clock noticed")                                       \
    X(TimeDoubted, "time: clocks that are years ahead are not believed")                                     \
    X(TimeHeldBack, "time: stamp held back to the newest one applied")                                       \
    X(SessionResumed, "mqtt: a session is found with its subscriptions")                                     \
    X(SessionTakenOver, "mqtt: a connection has lost its session")                                           \
    X(SessionBatchRepeated, "mqtt: a batch is committed twice, or too late")                                 \
    X(SessionRunEnded, "mqtt: the clients of a silent node count as gone")                                   \
    X(WillPublished, "mqtt: a will is published")                                                            \
    X(RetainedRead, "mqtt: a retained message is read")                                                      \
    X(ReadIndexGiven, "core named the index for a read")                                                     \
    X(ReadIndexRefused, "core refused a read")

enum class Kind : std::uint16_t
{
#define DSMSG_SIM_ENUMERATOR(name, text) name,
    DSMSG_SIM_KINDS(DSMSG_SIM_ENUMERATOR)
#undef DSMSG_SIM_ENUMERATOR
        Count
};

inline constexpr std::size_t kindCount = static_cast<std::size_t>(Kind::Count);

std::string_view nameOf(Kind kind);

class Coverage
{
public:
    void seen(Kind kind) { ++counts_[static_cast<std::size_t>(kind)]; }
    void add(Kind kind, std::uint64_t times) { counts_[static_cast<std::size_t>(kind)] += times; }
    std::uint64_t count(Kind kind) const { return counts_[static_cast<std::size_t>(kind)]; }
    void merge(const Coverage& other);

    std::vector<Kind> missing() const;
    /// A table, one kind a line.
    std::string report() const;

private:
    std::array<std::uint64_t, kindCount> counts_{};
};

/// What is counted of one kind of message.
struct Counted
{
    Kind sent;
    Kind dropped;
    Kind twice;
};

/// What can happen to a message; the kinds of one fate are in the order of the messages in the table above.
enum class Fate : std::uint8_t
{
    Sent,
    Dropped,
    Twice
};
Kind kindOf(Fate fate, const raft::Message& message);
Counted countedAs(const raft::Message& message);

} // namespace dsmsg::sim
