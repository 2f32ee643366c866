// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/NodeGateway.h"

#include "core/node/FaultController.h"
#include "core/node/RaftDriver.h"

namespace dsmsg::node {

namespace {

/// `answer`, made callable from the Raft thread: it runs in the mailbox's thread, if the gateway still lives
/// then.
template <class Value, class Mailbox>
std::function<void(Value)> posted(std::shared_ptr<Mailbox> mailbox, std::function<void(Value)> answer)
{
    return [mailbox = std::move(mailbox), answer = std::move(answer)](Value value) {
        QMetaObject::invokeMethod(
            &mailbox->context,
            [mailbox, answer, value = std::move(value)]() mutable {
                if (mailbox->alive)
                    answer(std::move(value));
            },
            Qt::QueuedConnection);
    };
}

} // namespace

NodeGateway::NodeGateway(RaftDriver& driver, const KeptSeqs& seqs, SharedAccess& access,
                         FaultController* faults, std::shared_ptr<AnswerBudget> budget)
    : Gateway(std::move(budget), driver.unstored())
    , driver_(driver)
    , seqs_(seqs)
    , access_(access)
    , faults_(faults)
    // The last reference may be dropped in the Raft thread, but a QObject is deleted in its own.
    , mailbox_(new Mailbox, [](Mailbox* mailbox) {
        QMetaObject::invokeMethod(
            &mailbox->context, [mailbox] { delete mailbox; }, Qt::QueuedConnection);
    })
{
    auto deliver =
        posted<std::vector<replica::Outcome>>(mailbox_, [this](std::vector<replica::Outcome> outcomes) {
            if (receiver_)
                receiver_(std::move(outcomes));
        });
    QMetaObject::invokeMethod(
        &driver_, [driver = &driver_, deliver = std::move(deliver)] { driver->setOutcomeSink(deliver); },
        Qt::QueuedConnection);
}

NodeGateway::~NodeGateway()
{
    mailbox_->alive = false;
    access_.setSink({});
    QMetaObject::invokeMethod(
        &driver_,
        [driver = &driver_] {
            driver->setOutcomeSink({});
            driver->setProgressSink({});
        },
        Qt::QueuedConnection);
}

UnixTime NodeGateway::certainTime(const Clock& clock) const
{
    return driver_.certainTime(clock.now());
}

void NodeGateway::setOutcomeReceiver(std::function<void(std::vector<replica::Outcome>)> receiver)
{
    receiver_ = std::move(receiver);
}

void NodeGateway::setProgressReceiver(std::function<void(Progress)> receiver)
{
    // What the apply thread has told and nobody has heard yet: at most one call is on its way, however fast
    // that thread is.
    struct News
    {
        std::atomic<std::uint64_t> applied = 0;
        std::atomic<std::uint64_t> delivered = 0;
        std::atomic<bool> posted = false;
    };
    auto news = std::make_shared<News>();
    std::function<void(const Progress&)> tell;
    if (receiver)
        tell = [mailbox = mailbox_, news, receiver = std::move(receiver)](const Progress& progress) {
            news->applied.store(progress.applied.value, std::memory_order_relaxed);
            news->delivered.store(progress.delivered.value, std::memory_order_relaxed);
            if (news->posted.exchange(true, std::memory_order_acq_rel))
                return;
            QMetaObject::invokeMethod(
                &mailbox->context,
                [mailbox, news, receiver] {
                    // Before the numbers are read: what is told from here on posts a call of its own.
                    news->posted.exchange(false, std::memory_order_acq_rel);
                    if (mailbox->alive)
                        receiver({Seq(news->applied.load(std::memory_order_relaxed)),
                                  DeliverySeq(news->delivered.load(std::memory_order_relaxed))});
                },
                Qt::QueuedConnection);
        };
    QMetaObject::invokeMethod(
        &driver_, [driver = &driver_, tell = std::move(tell)] { driver->setProgressSink(tell); },
        Qt::QueuedConnection);
}

void NodeGateway::submit(std::vector<replica::Submission> submissions)
{
    QMetaObject::invokeMethod(
        &driver_,
        [driver = &driver_, batch = std::move(submissions)]() mutable { driver->submit(std::move(batch)); },
        Qt::QueuedConnection);
}

void NodeGateway::setAccessReceiver(std::function<void()> receiver)
{
    auto tell = [mailbox = mailbox_, receiver = std::move(receiver)] {
        QMetaObject::invokeMethod(
            &mailbox->context,
            [mailbox, receiver] {
                if (mailbox->alive)
                    receiver();
            },
            Qt::QueuedConnection);
    };
    access_.setSink(std::move(tell));
}

MembershipStatus NodeGateway::membership() const
{
    return driver_.membership();
}

void NodeGateway::stateRead()
{
    const auto now = std::chrono::steady_clock::now();
    if (now < tellsOfReads_)
        return;
    tellsOfReads_ = now + std::chrono::seconds(1);
    QMetaObject::invokeMethod(&driver_, &RaftDriver::stateRead, Qt::QueuedConnection);
}

void NodeGateway::damageFound(std::string what)
{
    QMetaObject::invokeMethod(
        &driver_, [driver = &driver_, what = std::move(what)] { driver->readerFoundDamage(what); },
        Qt::QueuedConnection);
}

void NodeGateway::removalHeard()
{
    QMetaObject::invokeMethod(
        &driver_, [driver = &driver_] { driver->removalHeard(); }, Qt::QueuedConnection);
}

void NodeGateway::carry(AnyRequest request)
{
    const auto to = [this](auto& receiver, auto& pending) {
        using Answer = typename std::decay_t<decltype(pending.request)>::Answer;
        QMetaObject::invokeMethod(
            &receiver,
            [&receiver, request = std::move(pending.request),
             answer = posted<Answer>(mailbox_, std::move(pending.answer))] {
                receiver.handle(request, answer);
            },
            Qt::QueuedConnection);
    };
    std::visit(
        [&](auto& pending) {
            if constexpr (requires { faults_->handle(pending.request, pending.answer); })
                to(*faults_, pending);
            else
                to(driver_, pending);
        },
        request);
}

} // namespace dsmsg::node

#include "moc_NodeGateway.cpp"
