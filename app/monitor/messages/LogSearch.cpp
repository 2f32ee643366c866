// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/messages/LogSearch.h"

#include <algorithm>

#include "app/monitor/cluster/Requests.h"
#include "app/monitor/messages/MessageModel.h"
#include "app/monitor/messages/PageLoader.h"

namespace dsmsg::monitor {

namespace {
constexpr int pageMessages = 1000;
} // namespace

LogSearch::LogSearch(Requests& requests)
    : requests_(requests)
    , rows_(messageLines(*this))
{
}

void LogSearch::prepare(const MessageFilter& filter, const QString& text)
{
    rows_.clear();
    filter_ = filter;
    text_ = text;
    position_ = PagePlace::newest;
    bottom_ = filter.after.value_or(0) + 1;
    top_ = searched_ = found_ = 0;
    exhausted_ = false;
    error_.clear();
    stop();
}

void LogSearch::run(const QUrl& node)
{
    if (running_ || exhausted_ || text_.isEmpty())
        return;
    if (count() >= capacity)
        rows_.clear();
    node_ = node;
    running_ = true;
    error_.clear();
    ask();
    Q_EMIT changed();
}

void LogSearch::stop()
{
    ++generation_;
    running_ = false;
    Q_EMIT changed();
}

QVariantMap LogSearch::get(int row) const
{
    return row >= 0 && row < count() ? toMap(rows_[row]) : QVariantMap();
}

double LogSearch::progress() const
{
    const double all = double(top_) - double(bottom_);
    return all > 0 ? std::clamp((double(top_) - double(position_)) / all, 0.0, 1.0) : 0;
}

void LogSearch::ask()
{
    client::HttpRequest request;
    request.url = pageUrl(node_, filter_, {PagePlace::Direction::Older, position_, pageMessages});
    requests_.start<MessageRows>(
        request, this,
        [order = filter_.order, text = text_](const client::HttpReply& reply) {
            return pageIn(reply, order, text);
        },
        [this, generation = generation_](MessageRows page) {
            if (generation == generation_)
                take(std::move(page));
        });
}

void LogSearch::take(MessageRows page)
{
    error_ = page.error;
    if (!error_.isEmpty())
        return stop();
    if (filter_.after)
        page.rows.removeIf(
            [this](const MessageRow& row) { return row.number(filter_.order) <= *filter_.after; });
    if (!page.rows.isEmpty())
        rows_.insert(count(), page.rows.crbegin(), page.rows.crend());
    searched_ += quint64(page.read);
    found_ += quint64(page.rows.size());
    if (filter_.order == client::Order::Seq)
        bottom_ = std::max(bottom_, page.firstSeq.value_or(0));
    exhausted_ = !page.next || *page.next >= position_ || *page.next <= bottom_ || !filter_.msgId.isEmpty();
    position_ = page.next.value_or(position_);
    top_ = std::max(top_, position_);
    if (exhausted_ || count() >= capacity)
        return stop();
    Q_EMIT changed();
    ask();
}

} // namespace dsmsg::monitor
