// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/topics/TopicTree.h"

#include <algorithm>
#include <utility>

namespace dsmsg::monitor {

void TopicTree::take(TopicValue value, qint64 checkedMs)
{
    Level* level = levelOf(value.topic);
    if (level == nullptr || value.seq <= level->value.seq)
        return;
    level->checkedMs = checkedMs;
    replace(*level, std::move(value));
}

void TopicTree::replace(Level& level, TopicValue value)
{
    const int added = int(value.exists()) - int(level.value.exists());
    level.value = std::move(value);
    level.value.topic = level.topic; // shares its memory
    topics_ += added;
    if (added != 0)
        updateFound(level);
}

TopicTree::Level* TopicTree::levelOf(const QString& topic)
{
    if (Level* known = byTopic_.value(topic))
        return known;
    const qsizetype slash = topic.lastIndexOf(u'/');
    Level* parent = slash < 0 ? &root_ : levelOf(topic.left(slash));
    if (parent == nullptr || levels_.size() >= levelsMax) {
        isFull_ = true;
        return nullptr;
    }
    Level& level = levels_.emplace_back();
    level.topic = topic;
    level.name = QStringView(level.topic).sliced(slash + 1);
    level.depth = parent->depth + 1;
    level.parent = parent;
    parent->children.emplace(level.name, &level);
    byTopic_.insert(level.topic, &level);
    return &level;
}

void TopicTree::updateFound(Level& level)
{
    const auto contains = [&level](const QString& word) {
        return level.topic.contains(word, Qt::CaseInsensitive);
    };
    const bool isFound = level.value.exists() && std::ranges::all_of(std::as_const(words_), contains);
    if (isFound == level.isFound)
        return;
    level.isFound = isFound;
    for (Level* above = &level; above != nullptr; above = above->parent)
        above->found += isFound ? 1 : -1;
    hasNewShape_ = true;
}

void TopicTree::search(const QStringList& words)
{
    words_ = words;
    allFoldedInSearch_ = false;
    hasNewShape_ = true;
    for (Level& level : levels_) {
        level.toggledInSearch = false;
        updateFound(level);
    }
}

void TopicTree::setFolded(Level& level, bool folded)
{
    if (words_.isEmpty())
        level.toggled = folded != allFolded_;
    else
        level.toggledInSearch = folded != allFoldedInSearch_;
    hasNewShape_ = true;
}

void TopicTree::setAllFolded(bool folded)
{
    (words_.isEmpty() ? allFolded_ : allFoldedInSearch_) = folded;
    for (Level& level : levels_)
        setFolded(level, folded);
}

bool TopicTree::isFolded(const Level& level) const
{
    return words_.isEmpty() ? allFolded_ != level.toggled : allFoldedInSearch_ != level.toggledInSearch;
}

std::vector<TopicTree::Level*> TopicTree::list()
{
    ++listing_;
    hasNewShape_ = false;
    std::vector<Level*> listed;
    listBelow(root_, listed);
    return listed;
}

void TopicTree::listBelow(const Level& branch, std::vector<Level*>& listed)
{
    for (const auto& [name, level] : branch.children) {
        if (level->found == 0)
            continue;
        level->listing = listing_;
        listed.push_back(level);
        if (level->isBranch() && !isFolded(*level))
            listBelow(*level, listed);
    }
}

} // namespace dsmsg::monitor
