// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tree of topics as the rows of a view. Three chains of requests keep it true (TopicReading.cpp):
// - every new message, page by page, so that none is missed however fast they come;
// - the past, newest first and up to a bound, and then all retained messages;
// - one topic at a time, the visible ones first, because nothing announces what a ttl or a rule removes.
// Rows are inserted and removed one run at a time, so that a view keeps its place.
#pragma once

#include <memory>
#include <optional>

#include <QTimer>

#include "app/monitor/topics/FollowedRows.h"
#include "app/monitor/topics/TopicTree.h"

namespace dsmsg::monitor {

class TopicRows : public dsmsg::monitor::FollowedRows
{
    Q_OBJECT
    QML_ELEMENT
    /// Words to find in topics. A filter with + or # goes to the cluster, and so also finds unread topics.
    Q_PROPERTY(QString search READ search WRITE setSearch NOTIFY searchChanged)
    Q_PROPERTY(QString filter READ filter NOTIFY searchChanged) ///< of all requests
    /// The rows that a view shows now.
    Q_PROPERTY(int firstSeen MEMBER firstSeen_ NOTIFY seenChanged)
    Q_PROPERTY(int rowsSeen MEMBER rowsSeen_ NOTIFY seenChanged)
    Q_PROPERTY(int topics READ topics NOTIFY stateChanged)
    Q_PROPERTY(int found READ found NOTIFY stateChanged)
    Q_PROPERTY(bool full READ full NOTIFY stateChanged)     ///< further topics are left out
    Q_PROPERTY(bool behind READ behind NOTIFY stateChanged) ///< newer messages wait to be read
    /// The time of the oldest message that was read, if older ones may exist; else 0.
    Q_PROPERTY(double readSince READ readSince NOTIFY stateChanged)
    Q_PROPERTY(QString retainedRefusal READ retainedRefusal NOTIFY stateChanged)
    /// The topic filters of the cluster's `unstored` rules.
    Q_PROPERTY(QStringList unstored MEMBER unstored_ NOTIFY unstoredChanged)

public:
    explicit TopicRows(QObject* parent = nullptr);

    Q_INVOKABLE void setFolded(int row, bool folded);
    Q_INVOKABLE void setAllFolded(bool folded);
    /// Reads older messages, as many again as the first reading did.
    Q_INVOKABLE void readFurther();

    QString search() const { return search_; }
    void setSearch(const QString& search);
    QString filter() const { return filter_; }
    int topics() const { return tree_->topics(); }
    int found() const { return tree_->found(); }
    bool full() const { return tree_->isFull(); }
    bool behind() const { return reading_.fullPages > 2; }
    double readSince() const { return reading_.before == 0 ? 0 : reading_.oldestAt; }
    QString retainedRefusal() const { return reading_.retainedRefusal; }

Q_SIGNALS:
    void searchChanged();
    void seenChanged();
    void unstoredChanged();

private:
    using Level = TopicTree::Level;

    struct Reading
    {
        QString clusterId;
        std::optional<quint64> after; ///< all newer messages are still to be read
        int fullPages = 0;            ///< of new messages, in a row
        quint64 before = 0;           ///< all older messages are still to be read; 0: there are none
        double oldestAt = 0;
        int pastPages = 0;
        qsizetype pastBytes = 0;
        std::optional<QString> retainedFrom = QString(); ///< none: all are read
        QString retainedRefusal;
        std::size_t nextChecked = 0; ///< among all levels
    };

    void forget() override;
    QStringList words() const;
    bool isUnstored(const QString& topic) const;
    void take(std::vector<TopicValue> values, qint64 checkedMs);
    void showSoon();
    void show();

    // TopicReading.cpp
    void begin() override;
    void askPage(const client::Call::Request& request, const Step& again,
                 const std::function<void(TopicPage)>& then);
    void readNews();
    void readPast();
    void readRetained();
    void checkNext();
    void check(Level* level, quint64 seq, quint64 before);

    std::shared_ptr<TopicTree> tree_ = std::make_shared<TopicTree>();
    Rows<Level*> rows_;
    Reading reading_;
    QTimer showing_;
    bool showsPart_ = false;  ///< show() has run out of time
    bool foldsItself_ = true; ///< the user has not folded anything yet
    QString search_;
    QString filter_ = QStringLiteral("#");
    QStringList unstored_;
    int firstSeen_ = 0;
    int rowsSeen_ = 0;
};

} // namespace dsmsg::monitor
