// SPDX-License-Identifier: GPL-3.0-or-later
//
// The requests that fill TopicRows, and keep it equal to the cluster.
#include <algorithm>
#include <utility>

#include "app/monitor/topics/TopicRows.h"

namespace dsmsg::monitor {

namespace {

constexpr std::size_t topicPageMessages = 1000;
constexpr int pastPagesMax = 200;
constexpr qsizetype pastBytesMax = qsizetype(256) << 20;
constexpr Milliseconds topicNewsRest{250};
constexpr Milliseconds topicCheckRest{100};
constexpr Milliseconds topicRetryRest{1000};
constexpr qint64 seenCheckMs = 5000;
constexpr qint64 unseenCheckMs = 30'000;

client::Call::Request topicMessages(const QString& query)
{
    return client::Route("readMessages").request({}, query);
}

QString fullPageOf(const QString& filter)
{
    return QStringLiteral("limit=%1").arg(topicPageMessages) + client::andParameter("filter", filter);
}

TopicPage readTopicPreviews(const client::HttpReply& reply)
{
    return readTopicPage(reply, TopicPage::Keep::Preview);
}

} // namespace

void TopicRows::askPage(const client::Call::Request& request, const Step& again,
                        const std::function<void(TopicPage)>& then)
{
    ask<TopicPage>(target(), request, readTopicPreviews, [this, again, then](TopicPage page) {
        setError(page.error);
        if (!page.error.isEmpty())
            return later(topicRetryRest, again);
        // An answer may tell of a restore before the node's status does.
        const QString former = std::exchange(reading_.clusterId, page.clusterId);
        if (!former.isEmpty() && former != page.clusterId)
            return restart();
        then(std::move(page));
    });
}

void TopicRows::begin()
{
    const auto start = [this](const TopicPage& page) {
        const quint64 newest = page.next == beyondNewestSeq ? 0 : page.next;
        if (!reading_.after) {
            reading_.after = newest;
            reading_.before = newest + 1;
        } else if (newest > *reading_.after + pastPagesMax * topicPageMessages) {
            return restart(); // that is faster than catching up
        }
        readNews();
        readPast();
        checkNext();
    };
    askPage(
        topicMessages(QStringLiteral("limit=1&before=%1").arg(beyondNewestSeq)), [this] { begin(); }, start);
}

void TopicRows::readNews()
{
    const Step again = [this] { readNews(); };
    const QString query = QStringLiteral("advance=true&after=%1&").arg(*reading_.after) + fullPageOf(filter_);
    askPage(topicMessages(query), again, [this, again](TopicPage page) {
        const bool isFull = page.values.size() == topicPageMessages;
        const bool wasBehind = behind();
        reading_.fullPages = isFull ? reading_.fullPages + 1 : 0;
        reading_.after = std::max(*reading_.after, page.next);
        take(std::move(page.values), monotonicMs());
        if (wasBehind != behind())
            Q_EMIT stateChanged();
        if (isFull && reading_.fullPages % pastPagesMax == 0)
            resume(); // measures the distance to the newest message
        else
            later(isFull ? Milliseconds(0) : topicNewsRest, again);
    });
}

void TopicRows::readPast()
{
    if (reading_.before == 0 || reading_.pastPages >= pastPagesMax || reading_.pastBytes >= pastBytesMax)
        return readRetained();
    const Step again = [this] { readPast(); };
    const QString query = QStringLiteral("before=%1&").arg(reading_.before) + fullPageOf(filter_);
    askPage(topicMessages(query), again, [this, again](TopicPage page) {
        reading_.before = page.next < reading_.before && page.next > 1 ? page.next : 0;
        ++reading_.pastPages;
        reading_.pastBytes += page.bytes;
        if (!page.values.empty())
            reading_.oldestAt = page.values.back().at;
        else if (reading_.oldestAt == 0)
            reading_.oldestAt = cluster()->clusterTs();
        take(std::move(page.values), monotonicMs());
        later(Milliseconds(0), again);
    });
}

void TopicRows::readFurther()
{
    reading_.pastPages = 0;
    reading_.pastBytes = 0;
    setKnown(false);
    resume();
}

void TopicRows::readRetained()
{
    if (!reading_.retainedFrom) {
        show();
        return setKnown(true);
    }
    const QString query = fullPageOf(filter_) + client::andParameter("from", *reading_.retainedFrom);
    ask<TopicPage>(target(), client::Route("listRetained").request({}, query), readTopicPreviews,
                   [this](TopicPage page) {
                       // A token that may read only a part of the topics is refused, and a node without MQTT
                       // has no such route.
                       const bool isRefused = page.status == 403 || page.status == 404;
                       if (!page.error.isEmpty() && !isRefused) {
                           setError(page.error);
                           return later(topicRetryRest, [this] { readRetained(); });
                       }
                       reading_.retainedRefusal = page.status == 403 ? page.error : QString();
                       reading_.retainedFrom =
                           page.nextRetained.isEmpty() ? std::nullopt : std::optional(page.nextRetained);
                       take(std::move(page.values),
                            0); // the unread past may have a newer value that is not retained
                       later(Milliseconds(0), [this] { readRetained(); });
                   });
}

void TopicRows::checkNext()
{
    const qint64 nowMs = monotonicMs();
    const auto isDue = [nowMs](const Level& level, qint64 everyMs) {
        return level.value.exists() && (level.checkedMs == 0 || nowMs - level.checkedMs >= everyMs);
    };
    Level* due = nullptr;
    for (int row = std::max(firstSeen_, 0); row < std::min(firstSeen_ + rowsSeen_, rows_.count()); ++row)
        if (isDue(*rows_[row], seenCheckMs) && (due == nullptr || rows_[row]->checkedMs < due->checkedMs))
            due = rows_[row];
    std::deque<Level>& levels = tree_->levels();
    for (std::size_t tried = 0; due == nullptr && tried < std::min(levels.size(), topicPageMessages); ++tried)
        if (Level& level = levels[reading_.nextChecked++ % levels.size()]; isDue(level, unseenCheckMs))
            due = &level;
    if (due != nullptr)
        check(due, due->value.seq, beyondNewestSeq);
    else
        later(topicCheckRest, [this] { checkNext(); });
}

/// Asks for the last message of the level's topic, and corrects the level's value. `seq`: of that value when
/// the check began. `min_seq` keeps a node that lags from answering with an older one.
void TopicRows::check(Level* level, quint64 seq, quint64 before)
{
    const Step next = [this] { checkNext(); };
    const QString query = QStringLiteral("limit=1&before=%1&min_seq=%2").arg(before).arg(seq) +
                          client::andParameter("recipient", level->topic);
    level->checkedMs = monotonicMs();
    askPage(topicMessages(query), next, [this, level, seq, before, next](TopicPage page) {
        if (page.values.empty() && page.next < before)
            return later(Milliseconds(0), [this, level, seq, from = page.next] { check(level, seq, from); });
        TopicValue last = page.values.empty() ? TopicValue() : std::move(page.values.front());
        const bool differs = level->value.seq == seq && last.seq != seq;
        if (differs) {
            tree_->replace(*level, std::move(last));
            showSoon();
        }
        // A rule removes many values at once.
        later(differs ? Milliseconds(0) : topicCheckRest, next);
    });
}

} // namespace dsmsg::monitor
