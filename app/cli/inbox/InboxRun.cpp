// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/inbox/InboxRun.h"

#include <algorithm>
#include <utility>

#include <QCoreApplication>

#include "app/cli/output/Console.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

namespace {

constexpr Milliseconds longPoll{30000}; ///< the nodes take up to 60 s
constexpr Milliseconds pause{200};      ///< between failed attempts of a consumer

} // namespace

InboxRun::InboxRun(client::Client& client, Settings settings, std::unique_ptr<Reader> reader)
    : client_(client)
    , settings_(std::move(settings))
    , reader_(std::move(reader))
{
    if (settings_.follows)
        follow_ = std::make_unique<Follow>(settings_.patience);
    if (reader_)
        reader_->receiver = {[this](quint64 done) { taken(done); },
                             [this] {
                                 readerEnded_ = true;
                                 if (interrupted_)
                                     return stop();
                                 whenAcknowledged([this] { QCoreApplication::exit(reader_->end()); });
                             }};
    nextAcknowledgement_.setSingleShot(true);
    connect(&nextAcknowledgement_, &QTimer::timeout, this, &InboxRun::acknowledge);
    waited_.start();
    lastAcknowledgement_.start();
}

void InboxRun::read()
{
    // The first read does not wait: on an empty inbox, a long poll would show too late that a node is up.
    const Milliseconds left = settings_.follows ? (answered_ ? longPoll : Milliseconds(0))
                                                : settings_.wait - Milliseconds(waited_.elapsed());
    const Milliseconds wait = std::clamp(left, Milliseconds(0), longPoll);
    client_.inbox(settings_.recipient, {settings_.limit, wait, printed_},
                  [this](const Result<client::InboxPage>& page) {
                      if (!page)
                          return fail(page.error(), &InboxRun::read);
                      if (!page->messages.isEmpty() && page->messages.first().seq <= printed_)
                          return fail({Error::Kind::Busy, "this node cannot follow an inbox without --ack; "
                                                          "upgrade it"},
                                      &InboxRun::read);
                      answered_ = true;
                      if (follow_)
                          follow_->worked({});
                      show(*page);
                  });
}

void InboxRun::show(const client::InboxPage& page)
{
    if (!page_.clusterId.isEmpty() && !page.clusterId.isEmpty() && page_.clusterId != page.clusterId) {
        complain(filled("the cluster was restored: its seqs start again, and the inbox continues after %1",
                        page.cursor));
        done_ = acknowledged_ = page.cursor; // both were seqs of the former cluster
        if (std::exchange(printed_, 0) > 0) {
            page_ = {};
            return read();
        }
    }
    // The cursor was rewound, so the messages that are shown again must be acknowledged again.
    if (page.cursor < acknowledged_)
        done_ = acknowledged_ = page.cursor;
    page_ = page;
    given_ = 0;
    if (reader_)
        return giveNext();
    for (const client::Message& message : page_.messages) {
        if (settings_.json)
            print(messageJson(message));
        else
            print(messageInWords(message, client::Order::Seq));
    }
    given_ = page_.messages.size();
    pageDone();
}

void InboxRun::giveNext()
{
    if (interrupted_)
        return;
    if (given_ == page_.messages.size())
        return pageDone();
    readerBusy_ = true;
    reader_->take(page_.messages[given_++]);
}

void InboxRun::taken(quint64 done)
{
    readerBusy_ = false;
    done_ = std::max(done_, done);
    if (interrupted_)
        return stop();
    acknowledgeSoon();
    // Queued: a direct call would recurse once for each message of the page.
    QMetaObject::invokeMethod(this, &InboxRun::giveNext, Qt::QueuedConnection);
}

void InboxRun::pageDone()
{
    const bool any = !page_.messages.isEmpty();
    // A consumer also moves its cursor past messages for other recipients, or the nodes would rescan them.
    if (settings_.follows && !settings_.acknowledges)
        printed_ = std::max(printed_, page_.through);
    else if (settings_.follows)
        done_ = std::max(done_, page_.through > page_.cursor ? page_.through : 0);
    else if (any && settings_.acknowledges)
        done_ = page_.messages.last().seq;
    if (settings_.follows || (!any && Milliseconds(waited_.elapsed()) < settings_.wait))
        return whenAcknowledged([this] { read(); });
    whenAcknowledged([code = any || settings_.wait.count() == 0 ? ExitCode::Ok : ExitCode::Unreachable] {
        QCoreApplication::exit(code);
    });
}

void InboxRun::acknowledgeOnly(quint64 seq)
{
    done_ = seq;
    whenAcknowledged([] { QCoreApplication::exit(ExitCode::Ok); });
}

void InboxRun::whenAcknowledged(std::function<void()> then)
{
    then_ = std::move(then);
    if (!acknowledging_)
        acknowledge();
}

void InboxRun::acknowledgeSoon()
{
    if (done_ > acknowledged_ && !acknowledging_ && !nextAcknowledgement_.isActive())
        nextAcknowledgement_.start(
            std::max(reader_->pace() - Milliseconds(lastAcknowledgement_.elapsed()), Milliseconds(0)));
}

void InboxRun::acknowledge()
{
    nextAcknowledgement_.stop();
    acknowledging_ = done_ > acknowledged_;
    if (!acknowledging_) {
        if (const auto then = std::exchange(then_, {}))
            then();
        return;
    }
    lastAcknowledgement_.start();
    client_.acknowledgeInbox(settings_.recipient, done_, [this, seq = done_](const Result<quint64>& cursor) {
        if (!cursor)
            return fail(cursor.error(), &InboxRun::acknowledge);
        acknowledged_ = seq;
        acknowledging_ = false;
        if (then_)
            acknowledge();
        else if (reader_)
            acknowledgeSoon();
    });
}

void InboxRun::interrupt()
{
    interrupted_ = true;
    if (readerBusy_)
        reader_->hurry();
    else
        stop();
}

void InboxRun::endWithReader()
{
    // A busy reader notices the closed output itself.
    if (!readerBusy_)
        whenAcknowledged(cli::endWithReader);
}

void InboxRun::stop()
{
    // No further message will confirm the last one, so a message that the reader took counts as processed.
    if (reader_ && given_ > 0 && !readerBusy_)
        done_ = std::max(done_, page_.messages[given_ - 1].seq);
    const bool complete = settings_.follows || (given_ == page_.messages.size() && acknowledging_);
    whenAcknowledged([complete] { QCoreApplication::exit(complete ? ExitCode::Ok : ExitCode::Interrupted); });
}

/// Handles a failed request. A run that follows the inbox retries by `again`. Any other run prints the error
/// and exits, but not while a command runs, which the exit would kill.
void InboxRun::fail(const Error& error, void (InboxRun::*again)())
{
    const QString reason = printable(QString::fromStdString(error.text));
    const bool works = readerBusy_ && !readerEnded_;
    if (!works && (!follow_ || interrupted_ || error.kind == Error::Kind::Invalid)) {
        complain(acknowledging_ ? filled("not acknowledged: %1", reason) : reason);
        return QCoreApplication::exit(exitCodeOf(error));
    }
    if (follow_)
        follow_->failed(reason);
    QTimer::singleShot(pause, this, again);
}

} // namespace dsmsg::cli
