// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node that does what a test tells it to: answers each write by a function, at once or when the test lets
// go, in any order. Lives in the HTTP thread like the real gateway's front side.
#pragma once

#include <QObject>
#include <functional>
#include <map>
#include <vector>

#include "core/messaging/Store.h"
#include "core/node/Gateway.h"

namespace dsmsg::test {

/// Message `seq`, with the id "id<seq>".
inline messaging::StoredMessage numberedMessage(std::uint64_t seq, std::string sender, std::string recipient,
                                                std::string payload)
{
    messaging::StoredMessage stored;
    stored.message.msgId = "id" + std::to_string(seq);
    stored.message.sender = std::move(sender);
    stored.message.recipient = std::move(recipient);
    stored.message.payload = std::move(payload);
    stored.seq = Seq(seq);
    return stored;
}

/// Faults of a node that accepts every command. Used in the HTTP thread while a test waits for the answer.
struct FakeFaults
{
    std::vector<node::ActiveFault> active;
    bool full = false;
};

class FakeGateway final : public QObject, public node::Gateway
{
    Q_OBJECT

public:
    using Result = replica::SendResult;

    /// What each submission gets; the default accepts with the next seq.
    std::function<Result(const replica::Submission&)> decide;
    bool hold = false; ///< collect submissions in `held` instead of answering
    std::vector<replica::Submission> held;
    std::vector<std::size_t> batches; ///< sizes of the submit() calls
    node::NodeStatus status;
    bool holdStatus = false;
    std::vector<std::function<void(node::NodeStatus)>> heldStatus;
    node::JsonVoteRequest lastVote;
    node::JsonAppendRequest lastAppend;
    std::vector<replica::ReadBarrier> wishes;
    std::optional<Error> readRefusal; ///< for every wish
    bool holdReads = false;           ///< collect wishes in `heldReads` instead of answering
    std::vector<replica::AnswerTo<replica::ReadBarrier>> heldReads;
    std::vector<raft::MemberChange> lastChanges;
    std::string lastSuccessor;
    std::optional<replica::ToLeader> lastForLeader;
    replica::ChangeMembers::Answer administered = raft::Configuration{}; ///< answers every command
    replica::TimeRound timeRound;                                        ///< the answer to SyncTime
    std::optional<dsmsg::Result<timesync::CorrectedTime>> corrected;     ///< none: a correction by nothing
    std::vector<UnixTime> toCorrect;
    bool holdTime = false; ///< collect requests for the time in `heldTime` instead of answering
    std::vector<std::function<void(replica::TimeStatus)>> heldTime;
    int timeResets = 0;
    int stateReads = 0;
    node::OrderingStatus ordering;
    std::variant<replica::ForcedDelivery, replica::Redirected, Error> forced;
    std::function<void(node::Progress)> progressReceiver; ///< call it, in the HTTP thread, to tell of news
    std::map<std::string, Seq> ids;                       ///< what FindId finds
    node::Observation observation;                        ///< the current one, with the requested events
    node::EventRing events{1000, 5};                      ///< ids from 1001 on
    bool holdObservations = false; ///< collect requests in `heldObservations` instead of answering
    std::vector<std::function<void()>> heldObservations;
    int observations = 0; ///< requests so far
    node::HistoryPage historyPage;
    node::HistoryQuery lastHistory;
    node::Trace trace;
    node::TraceQuery lastTrace;
    messaging::BridgeRegistry bridges;
    std::map<std::string, Seq> cursors;                                 ///< of inboxes
    std::variant<Seq, replica::Redirected, Error> acknowledged = Seq(); ///< a Seq: the cursor moves as asked
    std::optional<std::variant<replica::Redirected, Error>> retentionRefusal;
    queues::QueueReport queueReport;
    std::optional<node::WorkCounts> workCounts = node::WorkCounts(); ///< none: the apply thread hangs
    /// Answers each queue request.
    std::function<queues::QueueAnswer(const queues::QueueRequest&)> queues = [](const auto&) {
        return Error{Error::Kind::Busy, "nobody is at the desk"};
    };
    node::RetentionStatus retention; ///< with the rules that were set
    std::vector<Seq> removed;        ///< by hand
    replica::RemoveMessage::Answer removal = replica::RemoveMessage::Outcome::Removed; ///< of each
    messaging::RetentionEffect effect;                                                 ///< of every rule
    FakeFaults* faults = nullptr; ///< none: started without fault injection
    node::MembershipStatus own{node::MembershipStatus::Kind::Member, {{{0xc1}}}};

    FakeGateway();
    /// Answers what is held, the newest first when `reversed`.
    void release(bool reversed);

    void setOutcomeReceiver(std::function<void(std::vector<replica::Outcome>)> receiver) override;
    void setProgressReceiver(std::function<void(node::Progress)> receiver) override
    {
        progressReceiver = std::move(receiver);
    }
    void submit(std::vector<replica::Submission> submissions) override;
    void stateRead() override { ++stateReads; }
    void damageFound(std::string) override {}
    bool takesFaults() const override { return faults != nullptr; }
    Seq committedSeq() const override { return Seq(lastSeq_); }
    Seq firstSeq() const override { return retention.kept.first; }
    node::MembershipStatus membership() const override { return own; }
    std::shared_ptr<const messaging::Access> access() const override { return access_; }
    void setAccessReceiver(std::function<void()> receiver) override { accessReceiver_ = std::move(receiver); }

    replica::Accepted accept(const replica::Submission& submission);

private:
    void carry(node::AnyRequest request) override;
    template <class Request>
    using To = const replica::AnswerTo<Request>&;
    void handle(const replica::ToLeader& call, To<replica::ToLeader> answer);
    void handle(const node::JsonVoteRequest& request, To<node::JsonVoteRequest> answer);
    void handle(const node::JsonAppendRequest& request, To<node::JsonAppendRequest> answer);
    void handle(const replica::ReadBarrier& wish, To<replica::ReadBarrier> answer);
    void handle(const node::GetStatus&, To<node::GetStatus> answer);
    void handle(const replica::ChangeMembers& order, To<replica::ChangeMembers> answer);
    void handle(const replica::TransferLeadership& order, To<replica::TransferLeadership> answer);
    void handle(const replica::CompactLog&, To<replica::CompactLog> answer) { answer(LogIndex(42)); }
    void handle(const node::GetOrdering&, To<node::GetOrdering> answer) { answer(ordering); }
    void handle(const replica::ForceDelivery&, To<replica::ForceDelivery> answer) { answer(forced); }
    void handle(const replica::AckInbox& ack, To<replica::AckInbox> answer);
    void handle(const replica::SetInbox& set, To<replica::SetInbox> answer);
    void handle(const replica::SetRetention& set, To<replica::SetRetention> answer);
    void handle(const replica::RemoveMessage& remove, To<replica::RemoveMessage> answer);
    void handle(const replica::ChangeToken& change, To<replica::ChangeToken> answer);
    void handle(const replica::AmendToken& amend, To<replica::AmendToken> answer);
    void handle(const replica::ChangeHook& change, To<replica::ChangeHook> answer);
    static void handle(const replica::ChangeUsers&, const To<replica::ChangeUsers>& answer)
    {
        answer(Error{Error::Kind::Refused, "no users here"});
    }
    void setToken(const dsmsg::Result<messaging::SetToken>& order, const To<replica::ChangeToken>& answer);
    void handle(const replica::NoteBridge& note, To<replica::NoteBridge> answer);
    void handle(const replica::FindLosses&, To<replica::FindLosses> answer) { answer({}); }
    void handle(const replica::FindRetained&, To<replica::FindRetained> answer) { answer({}); }
    static void handle(const replica::FindMessages&, const To<replica::FindMessages>& answer)
    {
        answer(replica::FoundMessages());
    }
    static void handle(const replica::FindSessions&, const To<replica::FindSessions>& answer) { answer({}); }
    void handle(const replica::ExchangeSessions&, To<replica::ExchangeSessions> answer)
    {
        answer(Error{Error::Kind::Refused, "no sessions here"});
    }
    void handle(const replica::GetBridges&, To<replica::GetBridges> answer) { answer(bridges.all()); }
    void handle(const queues::ShowQueues& wish, To<queues::ShowQueues> answer)
    {
        queues::QueueSummary one;
        one.queue = wish.queue.value_or("");
        answer(wish.queue ? queues::QueueReport{{one}} : queueReport);
    }
    void handle(const queues::ShowJobs&, To<queues::ShowJobs> answer) { answer(queues::JobPage()); }
    static void handle(const queues::ShowFlows&, const To<queues::ShowFlows>& answer)
    {
        answer(queues::FlowPage());
    }
    static void handle(const queues::ShowFlow&, const To<queues::ShowFlow>& answer)
    {
        answer(queues::FlowReport());
    }
    void handle(const queues::ShowJob&, To<queues::ShowJob> answer)
    {
        answer(Error{Error::Kind::NotFound, "no such job"});
    }
    void handle(const queues::ShowSchedules&, To<queues::ShowSchedules> answer)
    {
        answer(queues::Schedules());
    }
    template <queues::ChangesQueues Request>
    void handle(const Request& wish, To<Request> answer)
    {
        const queues::QueueAnswer told = queues(wish);
        if (const auto* error = std::get_if<Error>(&told))
            return answer(*error);
        answer(std::get<std::variant_alternative_t<0, typename Request::Answer>>(told));
    }
    void handle(const replica::PreviewRetention& preview, To<replica::PreviewRetention> answer);
    static void handle(const replica::SendGraph&, const To<replica::SendGraph>& answer)
    {
        answer(Error{Error::Kind::Refused, "no graphs here"});
    }
    static void handle(const replica::FindOwners&, const To<replica::FindOwners>& answer)
    {
        answer(Error{Error::Kind::NotFound, "no owners here"});
    }
    static void handle(const replica::RemoveOwner& remove, const To<replica::RemoveOwner>& answer)
    {
        answer(remove.order);
    }
    void handle(const replica::SetRoom& set, To<replica::SetRoom> answer) { answer(set.room); }
    void handle(const replica::NoteBackup& request, To<replica::NoteBackup> answer) { answer(request.note); }
    void handle(const replica::ShowRoom&, To<replica::ShowRoom> answer) { answer(messaging::RoomReport()); }
    void handle(const node::GetRetention&, To<node::GetRetention> answer) { answer(retention); }
    static void handle(const node::SampleQueues&, const To<node::SampleQueues>& answer)
    {
        answer(node::Figures());
    }
    void handle(const node::CountWork&, To<node::CountWork> answer) const
    {
        if (workCounts)
            answer(*workCounts);
    }
    void handle(const node::ReadState& piece, To<node::ReadState> answer);
    void handle(const node::FindId& id, To<node::FindId> answer);
    void handle(const replica::GetTime&, To<replica::GetTime> answer);
    void handle(const replica::SyncTime&, To<replica::SyncTime> answer) { answer(timeRound); }
    void handle(const replica::ResetTimeFigures&, To<replica::ResetTimeFigures> answer);
    void handle(const replica::CorrectTime& request, To<replica::CorrectTime> answer);
    void handle(const node::ObserveWish& wish, To<node::ObserveWish> answer);
    void handle(const node::HistoryQuery& query, To<node::HistoryQuery> answer);
    void handle(const node::TraceQuery& query, To<node::TraceQuery> answer);
    void handle(const node::GetFaults&, To<node::GetFaults> answer) { answer(faults->active); }
    void handle(const node::InjectFault& request, To<node::InjectFault> answer);
    void handle(const node::HealFault& request, To<node::HealFault> answer);

    std::function<void(std::vector<replica::Outcome>)> receiver_;
    std::uint64_t lastSeq_ = 0;
    std::shared_ptr<const messaging::Access> access_ = std::make_shared<const messaging::Access>();
    std::function<void()> accessReceiver_;
};

/// Messages from a vector, cursors from a map.
class FakeReader final : public messaging::MessageReader
{
public:
    FakeReader(const std::vector<messaging::StoredMessage>& messages,
               const std::map<std::string, Seq>& cursors)
        : messages_(messages)
        , cursors_(cursors)
    {
    }
    Result<messaging::Page> page(const messaging::PageQuery& query) override;
    /// What has a delivery seq, by that.
    Result<messaging::DeliveryPage> deliveries(const messaging::DeliveryQuery& query) override;
    Result<std::optional<messaging::StoredMessage>> bySeq(Seq seq) override;
    /// How far the messages go, in both orders.
    Result<messaging::AppliedState> applied() override;
    Result<std::optional<Seq>> cursor(const std::string& recipient) override;
    Result<std::vector<messaging::InboxCursor>> cursorsAfter(const std::optional<std::string>& after,
                                                             std::size_t limit) override;
    Result<messaging::InboxSummary> inboxes(std::size_t limit) override;

private:
    const std::vector<messaging::StoredMessage>& messages_;
    const std::map<std::string, Seq>& cursors_;
};

} // namespace dsmsg::test
