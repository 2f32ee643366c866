// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/topics/TopicHistory.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "app/monitor/queues/PolledRows.h"

namespace dsmsg::monitor {

namespace {

constexpr int historyValuesMax = 1000;
constexpr qsizetype historyBytesMax = qsizetype(32) << 20;
constexpr Milliseconds historyRest{500};

} // namespace

TopicHistory::TopicHistory(QObject* parent)
    : FollowedRows(parent)
    , rows_(*this, {{"seq", &TopicValue::seq},
                    {"at", &TopicValue::at},
                    {"preview", &TopicValue::preview},
                    {"binaryType", &TopicValue::binaryType},
                    {"size", &TopicValue::size},
                    {"retained", &TopicValue::retained},
                    {"qos", &TopicValue::qos},
                    {"publisher", &TopicValue::publisher}})
{
    series_.setTone(0);
    series_.setProperty("step", true);
    connect(this, &TopicHistory::topicChanged, this, &TopicHistory::restart);
    connect(this, &TopicHistory::choiceChanged, this, &TopicHistory::showLines);
    connect(this, &TopicHistory::plottedChanged, this, &TopicHistory::plot);
}

void TopicHistory::forget()
{
    rows_.clear();
    cut_ = false;
    chosen_ = 0;
    Q_EMIT choiceChanged();
    plot();
}

void TopicHistory::begin()
{
    showLines();
    if (topic_.isEmpty()) // the first level of "/a"
        setKnown(true);
    else if (known())
        poll();
    else
        readOlder(rows_.empty() ? beyondNewestSeq : rows_.all().back().seq);
}

void TopicHistory::askPage(const QString& query, const std::function<void(TopicPage)>& then)
{
    const auto read = [](const client::HttpReply& reply) {
        return readTopicPage(reply, TopicPage::Keep::Whole);
    };
    const auto request =
        client::Route("readMessages").request({}, query + client::andParameter("recipient", topic_));
    ask<TopicPage>(target(), request, read, [this, then](TopicPage page) {
        setError(page.error);
        if (page.error.isEmpty())
            then(std::move(page));
        else
            later(4 * historyRest, [this] { begin(); });
    });
}

void TopicHistory::readOlder(quint64 before)
{
    // The first page has one value, so that a large one is shown before its history has come.
    const int limit = rows_.empty() ? 1 : historyValuesMax;
    askPage(QStringLiteral("limit=%1&before=%2").arg(limit).arg(before),
            [this, before](const TopicPage& page) {
                insert(rows_.count(), page.values);
                if (!cut_ && page.next < before)
                    return later(Milliseconds(0), [this, from = page.next] { readOlder(from); });
                setKnown(true);
                later(historyRest, [this] { poll(); });
            });
}

/// Asks for the newest value, and not only for newer ones, to notice that the cluster has removed it.
void TopicHistory::poll()
{
    const quint64 held = rows_.empty() ? 0 : rows_[0].seq;
    askPage(QStringLiteral("limit=1&before=%1&min_seq=%2").arg(beyondNewestSeq).arg(held),
            [this, held](const TopicPage& page) {
                const bool isSearching =
                    page.values.empty() && page.next < beyondNewestSeq && page.next > held;
                const quint64 newest = page.values.empty() ? 0 : page.values.front().seq;
                if (newest == held || isSearching)
                    later(historyRest, [this] { poll(); });
                else if (newest < held || held == 0)
                    restart();
                else
                    readNewer();
            });
}

void TopicHistory::readNewer()
{
    askPage(QStringLiteral("limit=%1&after=%2").arg(historyValuesMax).arg(rows_[0].seq),
            [this](const TopicPage& page) {
                if (std::ssize(page.values) == historyValuesMax)
                    return restart(); // still newer ones would displace all of these
                insert(0, page.values);
                later(historyRest, [this] { poll(); });
            });
}

void TopicHistory::insert(int at, const std::vector<TopicValue>& values)
{
    if (values.empty())
        return;
    rows_.insert(at, values.begin(), values.end());
    int kept = 0;
    for (qsizetype bytes = 0; kept < std::min(rows_.count(), historyValuesMax) && bytes < historyBytesMax;
         ++kept)
        bytes += rows_[kept].size;
    cut_ = cut_ || kept < rows_.count();
    rows_.remove(kept, rows_.count() - kept);
    showLines();
    plot();
    Q_EMIT stateChanged();
}

int TopicHistory::shownRow() const
{
    // A chosen value that has left the history gives way to the newest.
    const auto chosen = std::ranges::find(rows_.all(), quint64(chosen_), &TopicValue::seq);
    return chosen != rows_.end() ? int(chosen - rows_.begin()) : rows_.empty() ? -1 : 0;
}

QVariantMap TopicHistory::shown() const
{
    const int row = shownRow();
    if (row < 0)
        return {};
    QVariantMap fields = get(row);
    const bool isFirst = row + 1 == rows_.count();
    fields.insert(QStringLiteral("first"), isFirst);
    fields.insert(QStringLiteral("same"), !isFirst && rows_[row].body == rows_[row + 1].body);
    return fields;
}

QString TopicHistory::shownText() const
{
    const int row = shownRow();
    if (row < 0)
        return {};
    const TopicValue& value = rows_[row];
    return QString::fromUtf8(value.binaryType.isEmpty() ? value.body : value.body.toBase64());
}

double TopicHistory::numberAt(double time) const
{
    const auto points = series_.points();
    const auto after = std::ranges::upper_bound(points, time, {}, &ui::ChartPoint::time);
    return after == points.begin() ? unknown : std::prev(after)->value;
}

void TopicHistory::showLines()
{
    const quint64 wanted = ++linesWanted_;
    const int row = shownRow();
    Q_EMIT shownChanged();
    if (row < 0)
        return lines_.rows.clear();
    const QByteArray body = rows_[row].body;
    const QByteArray before = compares_ && row + 1 < rows_.count() ? rows_[row + 1].body : body;
    compute<std::vector<ValueLine>>(
        [before, body] { return before == body ? linesOfValue(body) : differenceOfValues(before, body); },
        [this, wanted](const std::vector<ValueLine>& lines) {
            if (wanted == linesWanted_)
                overwrite(lines_.rows, lines);
        });
}

void TopicHistory::plot()
{
    const auto numbered =
        std::ranges::find_if(rows_.all(), [](const TopicValue& value) { return !value.numbers.isEmpty(); });
    const QStringList numbers = numbered == rows_.end() ? QStringList() : numbered->numbers.keys();
    if (std::exchange(numbers_, numbers) != numbers)
        Q_EMIT numbersChanged();
    // The user's choice stays while any value has that number, because some devices send each on its own.
    const auto hasPlotted = [this](const TopicValue& value) { return value.numbers.contains(plotted_); };
    if (!numbers.isEmpty() && std::ranges::none_of(rows_.all(), hasPlotted)) {
        plotted_ = numbers.first();
        Q_EMIT plottedChanged();
        return;
    }
    std::vector<ui::ChartPoint> points;
    for (const auto& value : rows_.all() | std::views::reverse)
        if (hasPlotted(value) && (points.empty() || value.at >= points.back().time))
            points.push_back({.time = value.at, .value = value.numbers.value(plotted_)});
    series_.setPast(std::move(points));
}

} // namespace dsmsg::monitor
