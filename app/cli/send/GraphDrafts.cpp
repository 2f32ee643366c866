// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/GraphDrafts.h"

#include <utility>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "core/client/DraftBody.h"

namespace dsmsg::cli {

namespace {

constexpr std::size_t graphJobsMax = 10'000;
constexpr qsizetype graphBytesMax = 8 << 20;
constexpr qsizetype addedBytesMax = 140;      ///< by the client, to a message: its id and its time
constexpr Milliseconds successorTimeout{100}; ///< from the first line of a pipe to one with `after`
constexpr Milliseconds graphEndTimeout{2000}; ///< from there to the end of the pipe

} // namespace

GraphDrafts::GraphDrafts(std::unique_ptr<Drafts> source)
    : source_(std::move(source))
{
    connect(source_.get(), &Drafts::ready, this, &Drafts::ready);
    timeout_.setSingleShot(true);
    connect(&timeout_, &QTimer::timeout, this, &Drafts::ready);
}

GraphDrafts::Read& GraphDrafts::readOne()
{
    Read& read = ahead_.emplace_back();
    read.next = source_->next(read.draft);
    read.taken = source_->taken();
    read.problem = source_->problem();
    return read;
}

std::optional<QList<client::Draft>> GraphDrafts::takeGraph()
{
    // Only the time of waiting counts, and not that of reading.
    Milliseconds timeLeft = ahead_.empty() ? successorTimeout : timeout_.remainingTimeAsDuration();
    while (isLooking_) {
        const Read& read = readOne();
        if (read.next == Next::End || read.next == Next::Failed) {
            isLooking_ = false;
            return isGraph_ ? conclude() : QList<client::Draft>();
        }
        if (read.next == Next::Later) {
            ahead_.pop_back();
            if (ahead_.empty())
                return std::nullopt;
            if (timeLeft > Milliseconds(0)) {
                timeout_.start(timeLeft);
                return std::nullopt;
            }
        } else {
            if (!read.draft.job.after.isEmpty() && !std::exchange(isGraph_, true))
                timeLeft = graphEndTimeout;
            bytes_ += client::draftBody(read.draft, {}, read.draft.clock).size() + addedBytesMax;
            if (ahead_.size() <= graphJobsMax && bytes_ <= graphBytesMax)
                continue;
        }
        isLooking_ = false;
        if (isGraph_)
            complain(u"the input is too long or too slow for one graph, so it is stored in parts"_s);
    }
    return QList<client::Draft>();
}

/// Takes the graph out of the whole input. If a part of the input is unreadable, only the errors remain.
QList<client::Draft> GraphDrafts::conclude()
{
    QList<client::Draft> graph;
    for (Read& read : ahead_) {
        if (read.next == Next::Draft) {
            graph.append(std::exchange(read.draft, {}));
            read.draft.recipient = graph.constLast().recipient;
        }
    }
    if (ahead_.back().next == Next::End && std::ssize(ahead_) == graph.size() + 1)
        return graph;
    complain(
        u"nothing is sent, because the input is a graph, and a part of it is wrong; correct that part"_s);
    ahead_.remove_if([](const Read& read) { return read.next == Next::Draft; });
    return {};
}

Drafts::Next GraphDrafts::next(client::Draft& draft)
{
    Read& read = ahead_.empty() ? readOne() : ahead_.front();
    const Next next = read.next;
    draft = std::move(read.draft);
    taken_ = read.taken;
    problem_ = read.problem;
    ahead_.pop_front();
    return next;
}

} // namespace dsmsg::cli
