// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/http/FakeGateway.h"

#include <algorithm>

namespace dsmsg::test {

using namespace std::chrono_literals;

FakeGateway::FakeGateway()
{
    decide = [this](const replica::Submission& submission) { return accept(submission); };
}

replica::Accepted FakeGateway::accept(const replica::Submission& submission)
{
    replica::Accepted accepted;
    accepted.seq = Seq(++lastSeq_);
    accepted.message.msgId = submission.draft.msgId;
    accepted.message.originalTs = submission.draft.ts.value_or(UnixTime(1'700'000'000'123'456us));
    accepted.message.receiveTs = UnixTime(1'700'000'000'200'000us);
    accepted.message.correction.halfWidth = 2ms;
    accepted.committed = true;
    accepted.receipt = {Term(3), LogIndex(accepted.seq.value + 1), std::vector<std::string>{"n1", "n2"}};
    accepted.leaderUrl = std::string("http://127.0.0.1:8000");
    return accepted;
}

void FakeGateway::setOutcomeReceiver(std::function<void(std::vector<replica::Outcome>)> receiver)
{
    receiver_ = std::move(receiver);
}

void FakeGateway::submit(std::vector<replica::Submission> submissions)
{
    batches.push_back(submissions.size());
    held.insert(held.end(), std::make_move_iterator(submissions.begin()),
                std::make_move_iterator(submissions.end()));
    if (!hold)
        QMetaObject::invokeMethod(
            this, [this] { release(false); }, Qt::QueuedConnection);
}

void FakeGateway::release(bool reversed)
{
    std::vector<replica::Submission> due = std::exchange(held, {});
    std::vector<replica::Outcome> outcomes;
    for (const replica::Submission& submission : due)
        outcomes.push_back({submission.token, decide(submission)});
    if (reversed)
        std::reverse(outcomes.begin(), outcomes.end());
    receiver_(std::move(outcomes));
}

void FakeGateway::carry(node::AnyRequest request)
{
    std::visit([this](const auto& pending) { handle(pending.request, pending.answer); }, request);
}

void FakeGateway::handle(const replica::ToLeader& call, To<replica::ToLeader> answer)
{
    lastForLeader = call;
    std::visit(
        [&]<class Request>(const Request& request) {
            handle(request, replica::AnswerTo<Request>(
                                [answer](typename Request::Answer told) { answer(replica::widened(told)); }));
        },
        call.request);
}

void FakeGateway::handle(const node::GetStatus&, To<node::GetStatus> answer)
{
    if (holdStatus)
        heldStatus.push_back(answer);
    else
        QMetaObject::invokeMethod(
            this, [this, answer] { answer(status); }, Qt::QueuedConnection);
}

void FakeGateway::handle(const node::JsonVoteRequest& request, To<node::JsonVoteRequest> answer)
{
    lastVote = request;
    answer({Term(7), false});
}

void FakeGateway::handle(const node::JsonAppendRequest& request, To<node::JsonAppendRequest> answer)
{
    lastAppend = request;
    answer({Term(7), false, LogIndex(5)});
}

void FakeGateway::handle(const replica::ReadBarrier& wish, To<replica::ReadBarrier> answer)
{
    wishes.push_back(wish);
    if (holdReads)
        return heldReads.push_back(std::move(answer));
    answer(readRefusal ? dsmsg::Result<void>(*readRefusal) : dsmsg::Result<void>());
}

void FakeGateway::handle(const replica::ChangeMembers& order, To<replica::ChangeMembers> answer)
{
    const auto changes = order.resolved(status.raft.configuration);
    if (!changes)
        return answer(changes.error());
    lastChanges = *changes;
    answer(administered);
}

void FakeGateway::handle(const replica::TransferLeadership& order, To<replica::TransferLeadership> answer)
{
    lastSuccessor = order.to;
    answer(administered);
}

void FakeGateway::handle(const replica::AckInbox& ack, To<replica::AckInbox> answer)
{
    if (!std::holds_alternative<Seq>(acknowledged))
        return answer(acknowledged);
    Seq& cursor = cursors[ack.cursor.recipient];
    cursor = std::max(cursor, ack.cursor.seq);
    answer(cursor);
}

void FakeGateway::handle(const replica::SetInbox& set, To<replica::SetInbox> answer)
{
    if (!std::holds_alternative<Seq>(acknowledged))
        return answer(acknowledged);
    const std::optional<Seq> seq = set.toLast ? committedSeq() : set.order.seq;
    if (seq)
        cursors[set.order.recipient] = *seq;
    else
        cursors.erase(set.order.recipient);
    answer(seq.value_or(Seq()));
}

void FakeGateway::handle(const replica::PreviewRetention&, To<replica::PreviewRetention> answer)
{
    if (retentionRefusal)
        return std::visit([&](const auto& why) { answer(why); }, *retentionRefusal);
    answer(effect);
}

void FakeGateway::handle(const replica::SetRetention& set, To<replica::SetRetention> answer)
{
    if (retentionRefusal)
        return std::visit([&](const auto& why) { answer(why); }, *retentionRefusal);
    std::erase_if(retention.rules, [&](const auto& other) { return other.recipient == set.rule.recipient; });
    if (!set.rule.limits.none())
        retention.rules.push_back(set.rule);
    answer(set.rule);
}

void FakeGateway::handle(const replica::RemoveMessage& remove, To<replica::RemoveMessage> answer)
{
    removed.push_back(remove.seq);
    answer(removal);
}

void FakeGateway::handle(const replica::ChangeToken& change, To<replica::ChangeToken> answer)
{
    setToken(change.resolved(*access_, SystemClock().wall()), answer);
}

void FakeGateway::handle(const replica::AmendToken& amend, To<replica::AmendToken> answer)
{
    setToken(amend.resolved(*access_, SystemClock().wall()), answer);
}

void FakeGateway::handle(const replica::ChangeHook& change, To<replica::ChangeHook> answer)
{
    setToken(change.resolved(*access_, SystemClock().wall()), answer);
}

void FakeGateway::setToken(const dsmsg::Result<messaging::SetToken>& order,
                           const To<replica::ChangeToken>& answer)
{
    if (!order)
        return answer(order.error());
    access_ = std::make_shared<const messaging::Access>(access_->after(*order));
    accessReceiver_();
    answer(*order);
}

void FakeGateway::handle(const node::ReadState& piece, To<node::ReadState> answer)
{
    answer("chunk after " + std::to_string(piece.after.value));
}

void FakeGateway::handle(const node::FindId& id, To<node::FindId> answer)
{
    const auto found = ids.find(id.msgId);
    answer(found == ids.end() ? std::nullopt : std::optional(found->second));
}

void FakeGateway::handle(const node::ObserveWish& wish, To<node::ObserveWish> answer)
{
    ++observations;
    const auto now = [this, wish, answer] {
        node::Observation told = observation;
        told.events = events.after(wish.eventsAfter, wish.eventsMax);
        answer(std::move(told));
    };
    if (holdObservations)
        heldObservations.push_back(now);
    else
        QMetaObject::invokeMethod(this, now, Qt::QueuedConnection);
}

void FakeGateway::handle(const node::HistoryQuery& query, To<node::HistoryQuery> answer)
{
    lastHistory = query;
    answer(historyPage);
}

void FakeGateway::handle(const node::TraceQuery& query, To<node::TraceQuery> answer)
{
    lastTrace = query;
    answer(trace);
}

void FakeGateway::handle(const replica::NoteBridge& note, To<replica::NoteBridge> answer)
{
    messaging::SetBridge order = note.order;
    if (order.bridge)
        order.bridge->at = SystemClock().wall();
    bridges.set(order);
    status.bridges = bridges.all();
    answer(note.order);
}

void FakeGateway::handle(const replica::GetTime&, To<replica::GetTime> answer)
{
    if (holdTime)
        heldTime.push_back(answer);
    else
        answer(status.time);
}

void FakeGateway::handle(const replica::ResetTimeFigures&, To<replica::ResetTimeFigures> answer)
{
    ++timeResets;
    answer(status.time);
}

void FakeGateway::handle(const replica::CorrectTime& request, To<replica::CorrectTime> answer)
{
    toCorrect.push_back(request.timestamp);
    timesync::CorrectedTime unchanged;
    unchanged.original = request.timestamp;
    answer(corrected.value_or(unchanged));
}

void FakeGateway::handle(const node::InjectFault& request, To<node::InjectFault> answer)
{
    const node::FaultOrder& order = request.order;
    if (faults->full)
        return answer(Error{Error::Kind::Busy, "too many"});
    if (!order.peers.empty() && order.peers.front() == "n9")
        return answer(Error{Error::Kind::Invalid, "this node has no peer \"n9\""});
    faults->active.push_back({faults->active.size() + 1, order, order.lasts});
    answer(faults->active.back());
}

void FakeGateway::handle(const node::HealFault& request, To<node::HealFault> answer)
{
    answer(std::erase_if(faults->active,
                         [id = request.id](const auto& fault) { return !id || fault.id == *id; }));
}

Result<messaging::AppliedState> FakeReader::applied()
{
    messaging::AppliedState state;
    for (const messaging::StoredMessage& stored : messages_) {
        state.lastSeq = std::max(state.lastSeq, stored.seq);
        state.delivery.last = std::max(state.delivery.last, stored.delivery);
    }
    return state;
}

namespace {

/// What has a position, in the order and direction of the query.
template <class Answer, class Query, class Position>
Answer pageOf(const std::vector<messaging::StoredMessage>& messages, const Query& query,
              Position messaging::StoredMessage::*position)
{
    // Pointers, not copies: a test may have many megabytes of messages, and a page needs few.
    std::vector<const messaging::StoredMessage*> ordered;
    for (const messaging::StoredMessage& stored : messages)
        if (query.before ? stored.*position && stored.*position < *query.before
                         : stored.*position > query.after.value_or(Position()))
            ordered.push_back(&stored);
    std::ranges::sort(ordered, {}, [position](const auto* stored) { return stored->*position; });
    if (query.before)
        std::ranges::reverse(ordered);
    Answer page;
    page.scannedThrough = query.before ? *query.before : query.after.value_or(Position());
    std::size_t bytes = 0;
    for (const messaging::StoredMessage* stored : ordered) {
        const bool match = passes(query, stored->message);
        page.more = match && (page.messages.size() == query.limit || bytes >= query.bytesMax);
        if (page.more)
            break;
        if (match) {
            page.messages.push_back(*stored);
            bytes += stored->message.payload.size();
        }
        page.scannedThrough = stored->*position;
    }
    return page;
}

} // namespace

Result<messaging::DeliveryPage> FakeReader::deliveries(const messaging::DeliveryQuery& query)
{
    return pageOf<messaging::DeliveryPage>(messages_, query, &messaging::StoredMessage::delivery);
}

Result<messaging::Page> FakeReader::page(const messaging::PageQuery& query)
{
    return pageOf<messaging::Page>(messages_, query, &messaging::StoredMessage::seq);
}

Result<std::optional<Seq>> FakeReader::cursor(const std::string& recipient)
{
    const auto found = cursors_.find(recipient);
    return found == cursors_.end() ? std::nullopt : std::optional(found->second);
}

Result<std::vector<messaging::InboxCursor>> FakeReader::cursorsAfter(const std::optional<std::string>& after,
                                                                     std::size_t limit)
{
    std::vector<messaging::InboxCursor> page;
    for (auto next = after ? cursors_.upper_bound(*after) : cursors_.begin();
         next != cursors_.end() && page.size() < limit; ++next)
        page.push_back({next->first, next->second});
    return page;
}

Result<messaging::InboxSummary> FakeReader::inboxes(std::size_t limit)
{
    messaging::InboxSummary summary;
    for (const auto& [recipient, seq] : cursors_)
        summary.behind.push_back({recipient, seq});
    summary.count = summary.behind.size();
    std::ranges::stable_sort(summary.behind, {}, &messaging::InboxCursor::seq);
    summary.behind.resize(std::min(summary.behind.size(), limit));
    return summary;
}

Result<std::optional<messaging::StoredMessage>> FakeReader::bySeq(Seq seq)
{
    for (const messaging::StoredMessage& stored : messages_)
        if (stored.seq == seq)
            return std::optional(stored);
    return std::optional<messaging::StoredMessage>();
}

} // namespace dsmsg::test

#include "moc_FakeGateway.cpp"
