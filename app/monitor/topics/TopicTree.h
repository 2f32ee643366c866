// SPDX-License-Identifier: GPL-3.0-or-later
//
// The last value of each topic, as a tree of levels that can be folded and searched. The value with the
// highest seq wins, so pages may come in any order. A level is never freed: without a topic it is only
// hidden. So pointers to levels stay valid, and a deletion still outranks an older value that is read later.
#pragma once

#include <deque>
#include <map>
#include <vector>

#include <QHash>
#include <QStringList>

#include "app/monitor/topics/TopicValue.h"

namespace dsmsg::monitor {

class TopicTree
{
public:
    static constexpr std::size_t levelsMax = 250'000;

    struct Level
    {
        QString topic;
        QStringView name; ///< the end of `topic`
        int depth = -1;
        Level* parent = nullptr;
        std::map<QStringView, Level*, NaturalOrder> children;
        TopicValue value;
        bool isFound = false; ///< it has a value, and the search finds it
        int found = 0;        ///< the number of such levels in its branch, with itself
        bool toggled = false; ///< folded otherwise than the rest
        bool toggledInSearch = false;
        quint64 listing = 0;  ///< the last call of list() that returned it
        qint64 checkedMs = 0; ///< when a node has last confirmed the value; 0: never

        bool isBranch() const { return found > (isFound ? 1 : 0); }
    };

    TopicTree() = default;
    TopicTree(const TopicTree&) = delete;
    TopicTree& operator=(const TopicTree&) = delete;

    /// Keeps the value if it is the newest of its topic.
    void take(TopicValue value, qint64 checkedMs);
    /// Sets an older value, or none, because the cluster has removed the level's message.
    void replace(Level& level, TopicValue value);

    /// Shows only the topics that contain all words, ignoring letter case. A search unfolds what it finds.
    void search(const QStringList& words);
    void setFolded(Level& level, bool folded);
    void setAllFolded(bool folded);
    bool isFolded(const Level& level) const;

    /// The levels that are shown, from top to bottom.
    std::vector<Level*> list();
    bool isListed(const Level& level) const { return level.listing == listing_; }
    /// Whether list() would return other levels than the last time.
    bool hasNewShape() const { return hasNewShape_; }

    std::deque<Level>& levels() { return levels_; }
    int topics() const { return topics_; }
    int found() const { return root_.found; }
    bool isFull() const { return isFull_; } ///< a topic was left out

private:
    Level* levelOf(const QString& topic); ///< creates it; null: there is no room
    void updateFound(Level& level);
    void listBelow(const Level& branch, std::vector<Level*>& listed);

    Level root_;
    std::deque<Level> levels_;
    QHash<QString, Level*> byTopic_;
    QStringList words_;
    bool allFolded_ = false;
    bool allFoldedInSearch_ = false;
    bool hasNewShape_ = false;
    bool isFull_ = false;
    int topics_ = 0;
    quint64 listing_ = 0;
};

} // namespace dsmsg::monitor
