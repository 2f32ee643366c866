// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/topics/TopicRows.h"

#include <algorithm>
#include <utility>

#include <QElapsedTimer>

#include "core/messaging/topics/TopicFilter.h"

namespace dsmsg::monitor {

namespace {

constexpr int topicsUnfoldedMax = 200; ///< a cluster with more begins with its branches folded
constexpr int topicsShowMs = 100;
constexpr qint64 topicsSliceMs = 8;

} // namespace

TopicRows::TopicRows(QObject* parent)
    : FollowedRows(parent)
    , rows_(*this, {{"topic", &Level::topic},
                    {"name", [](const Level* level) { return level->name.toString(); }},
                    {"depth", &Level::depth},
                    {"branch", &Level::isBranch},
                    {"folded", [this](const Level* level) { return tree_->isFolded(*level); }},
                    {"below", [](const Level* level) { return level->found - int(level->isFound); }},
                    {"hasValue", [](const Level* level) { return level->value.exists(); }},
                    {"preview", [](const Level* level) { return level->value.preview; }},
                    {"binaryType", [](const Level* level) { return level->value.binaryType; }},
                    {"size", [](const Level* level) { return level->value.size; }},
                    {"retained", [](const Level* level) { return level->value.retained; }},
                    {"at", [](const Level* level) { return level->value.at; }},
                    {"unstored", [this](const Level* level) { return isUnstored(level->topic); }}})
{
    showing_.setSingleShot(true);
    connect(&showing_, &QTimer::timeout, this, &TopicRows::show);
    connect(this, &TopicRows::unstoredChanged, this, &TopicRows::showSoon);
}

void TopicRows::setSearch(const QString& search)
{
    if (search == search_)
        return;
    search_ = search;
    const auto parsed = messaging::TopicFilter::parse(search.toStdString());
    const QString filter = parsed && parsed->hasWildcards() ? search : QStringLiteral("#");
    if (std::exchange(filter_, filter) != filter) {
        restart();
    } else {
        tree_->search(words());
        rows_.clear();
        showing_.start(0);
    }
    Q_EMIT searchChanged();
}

QStringList TopicRows::words() const
{
    return search_ == filter_ ? QStringList() : search_.split(u' ', Qt::SkipEmptyParts);
}

bool TopicRows::isUnstored(const QString& topic) const
{
    return std::ranges::any_of(unstored_, [&topic](const QString& filter) {
        return messaging::filterMatches(filter.toStdString(), topic.toStdString());
    });
}

void TopicRows::setFolded(int row, bool folded)
{
    if (row < 0 || row >= rows_.count() || !rows_[row]->isBranch())
        return;
    foldsItself_ = false;
    tree_->setFolded(*rows_[row], folded);
    show();
}

void TopicRows::setAllFolded(bool folded)
{
    foldsItself_ = false;
    tree_->setAllFolded(folded);
    showing_.start(0);
}

void TopicRows::forget()
{
    rows_.clear();
    reading_ = {};
    foldsItself_ = true;
    // Freeing a large tree takes longer than a frame.
    QThreadPool::globalInstance()->start(
        [old = std::exchange(tree_, std::make_shared<TopicTree>())]() mutable { old.reset(); });
    tree_->search(words());
}

void TopicRows::take(std::vector<TopicValue> values, qint64 checkedMs)
{
    if (values.empty())
        return;
    for (TopicValue& value : values)
        tree_->take(std::move(value), checkedMs);
    if (foldsItself_ && !known() && search_.isEmpty() && tree_->topics() > topicsUnfoldedMax)
        setAllFolded(true);
    showSoon();
}

void TopicRows::showSoon()
{
    if (!showing_.isActive())
        showing_.start(topicsShowMs);
}

/// The rows and the wanted levels have the same order, so one pass finds their differences.
void TopicRows::show()
{
    if (std::exchange(showsPart_, false) || tree_->hasNewShape()) {
        const std::vector<Level*> wanted = tree_->list();
        QElapsedTimer changing;
        qint64 spentNs = 0;
        for (auto next = wanted.begin(); !showsPart_;) {
            const int same = int(next - wanted.begin());
            const auto [row, differing] =
                std::mismatch(rows_.begin() + same, rows_.end(), next, wanted.end());
            if (row == rows_.end() && differing == wanted.end())
                break;
            changing.start();
            const int at = int(row - rows_.begin());
            const auto staying = std::find_if(row, rows_.end(),
                                              [this](const Level* level) { return tree_->isListed(*level); });
            next = staying == rows_.end() ? wanted.end() : std::find(differing, wanted.end(), *staying);
            rows_.remove(at, int(staying - row));
            rows_.insert(at, differing, next);
            spentNs += changing.nsecsElapsed();
            showsPart_ = spentNs > topicsSliceMs * 1'000'000;
        }
    }
    if (showsPart_)
        showing_.start(0);
    if (!rows_.empty())
        rows_.changed(0, rows_.count() - 1);
    Q_EMIT stateChanged();
}

} // namespace dsmsg::monitor
