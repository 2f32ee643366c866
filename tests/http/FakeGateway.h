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

/// The faults of a node that takes every order. Used in the HTTP thread while a test waits for the answer.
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
    std::vector<replica::ReadWish> wishes;
    std::optional<Error> readRefusal; ///< for every wish
    std::vector<raft::MemberChange> lastChanges;
    std::string lastSuccessor;
    replica::ChangeMembers::Answer administered = raft::Configuration{}; ///< the answer to every order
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
    node::Observation observation;                        ///< of now; with the events that were asked for
    node::EventRing events{1000, 5};                      ///< ids from 1001 on
    bool holdObservations = false; ///< collect questions in `heldObservations` instead of answering
    std::vector<std::function<void()>> heldObservations;
    int observations = 0; ///< questions so far
    node::HistoryPage historyPage;
    node::HistoryQuery lastHistory;
    node::Trace trace;
    node::TraceQuery lastTrace;
    messaging::BridgeBook bridges;
    node::Metrics metrics;
    std::map<std::string, Seq> cursors;                                 ///< of inboxes
    std::variant<Seq, replica::Redirected, Error> acknowledged = Seq(); ///< a Seq: the cursor moves as wished
    std::optional<std::variant<replica::Redirected, Error>> retentionRefusal;
    replica::QueueReport queueReport;
    /// What the desk of queues says to a wish.
    std::function<replica::QueueAnswer(const replica::QueueWish&)> queues = [](const auto&) {
        return Error{Error::Kind::Busy, "nobody is at the desk"};
    };
    node::RetentionStatus retention; ///< with the rules that were set
    std::vector<Seq> removed;        ///< by hand
    replica::RemoveMessage::Answer removal = replica::RemoveMessage::Outcome::Removed; ///< of each
    messaging::RetentionEffect effect;                                                 ///< of every rule
    FakeFaults* faults = nullptr; ///< none: started without fault injection
    node::Standing own{node::Standing::Kind::Member, {{{0xc1}}}};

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
    node::Standing standing() const override { return own; }
    std::shared_ptr<const messaging::Access> access() const override { return access_; }
    void setAccessReceiver(std::function<void()> receiver) override { accessReceiver_ = std::move(receiver); }

    replica::Accepted accept(const replica::Submission& submission);

private:
    void carry(node::AnyQuestion question) override;
    template <class Question>
    using To = const replica::AnswerTo<Question>&;
    void take(const node::JsonVoteRequest& request, To<node::JsonVoteRequest> answer);
    void take(const node::JsonAppendRequest& request, To<node::JsonAppendRequest> answer);
    void take(const replica::ReadWish& wish, To<replica::ReadWish> answer);
    void take(const node::GetStatus&, To<node::GetStatus> answer);
    void take(const replica::ChangeMembers& order, To<replica::ChangeMembers> answer);
    void take(const replica::TransferLeadership& order, To<replica::TransferLeadership> answer);
    void take(const replica::CompactLog&, To<replica::CompactLog> answer) { answer(LogIndex(42)); }
    void take(const node::AskLeader&, To<node::AskLeader> answer)
    {
        answer(Error{Error::Kind::NotFound, "no other node leads"});
    }
    void take(const node::GetOrdering&, To<node::GetOrdering> answer) { answer(ordering); }
    void take(const replica::ForceDelivery&, To<replica::ForceDelivery> answer) { answer(forced); }
    void take(const replica::AckInbox& ack, To<replica::AckInbox> answer);
    void take(const replica::SetInbox& set, To<replica::SetInbox> answer);
    void take(const replica::SetRetention& set, To<replica::SetRetention> answer);
    void take(const replica::RemoveMessage& remove, To<replica::RemoveMessage> answer);
    void take(const replica::ChangeToken& change, To<replica::ChangeToken> answer);
    void take(const replica::NoteBridge& note, To<replica::NoteBridge> answer);
    void take(const replica::GetBridges&, To<replica::GetBridges> answer) { answer(bridges.all()); }
    void take(const replica::ShowQueues& wish, To<replica::ShowQueues> answer)
    {
        replica::QueueSummary one;
        one.queue = wish.queue.value_or("");
        answer(wish.queue ? replica::QueueReport{{one}} : queueReport);
    }
    void take(const replica::ShowDead&, To<replica::ShowDead> answer) { answer(replica::DeadMessages()); }
    template <replica::QueueQuestion Question>
    void take(const Question& wish, To<Question> answer)
    {
        const replica::QueueAnswer told = queues(wish);
        if (const auto* error = std::get_if<Error>(&told))
            return answer(*error);
        answer(std::get<std::variant_alternative_t<0, typename Question::Answer>>(told));
    }
    void take(const node::PreviewRetention& preview, To<node::PreviewRetention> answer);
    void take(const node::GetRetention&, To<node::GetRetention> answer) { answer(retention); }
    void take(const node::ReadState& piece, To<node::ReadState> answer);
    void take(const node::FindId& id, To<node::FindId> answer);
    void take(const replica::GetTime&, To<replica::GetTime> answer);
    void take(const replica::SyncTime&, To<replica::SyncTime> answer) { answer(timeRound); }
    void take(const replica::ResetTimeFigures&, To<replica::ResetTimeFigures> answer);
    void take(const replica::CorrectTime& question, To<replica::CorrectTime> answer);
    void take(const node::ObserveWish& wish, To<node::ObserveWish> answer);
    void take(const node::HistoryQuery& query, To<node::HistoryQuery> answer);
    void take(const node::TraceQuery& query, To<node::TraceQuery> answer);
    void take(const node::GetMetrics&, To<node::GetMetrics> answer) { answer(metrics); }
    void take(const node::GetFaults&, To<node::GetFaults> answer) { answer(faults->active); }
    void take(const node::InjectFault& question, To<node::InjectFault> answer);
    void take(const node::HealFault& question, To<node::HealFault> answer);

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
    Result<messaging::InboxSummary> inboxes(std::size_t limit) override;

private:
    const std::vector<messaging::StoredMessage>& messages_;
    const std::map<std::string, Seq>& cursors_;
};

} // namespace dsmsg::test
