// SPDX-License-Identifier: GPL-3.0-or-later
//
// The stored values of one topic, the newest first, with the lines of the chosen value and a time series of
// one number.
#pragma once

#include "app/monitor/topics/FollowedRows.h"
#include "app/monitor/topics/TopicValue.h"
#include "app/monitor/topics/ValueText.h"
#include "qml/Ui/chart/ChartSeries.h"

namespace dsmsg::monitor {

class ValueLines : public dsmsg::monitor::RowModel
{
    Q_OBJECT
    QML_ANONYMOUS

public:
    Rows<ValueLine> rows{*this, {{"text", &ValueLine::text}, {"change", &ValueLine::change}}};
};

class TopicHistory : public dsmsg::monitor::FollowedRows
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString topic MEMBER topic_ NOTIFY topicChanged)
    Q_PROPERTY(bool cut READ cut NOTIFY stateChanged) ///< older values are left out
    /// The seq of the value to show; 0: always the newest.
    Q_PROPERTY(double chosen MEMBER chosen_ NOTIFY choiceChanged)
    /// `lines` has the difference to the value before.
    Q_PROPERTY(bool compares MEMBER compares_ NOTIFY choiceChanged)
    Q_PROPERTY(dsmsg::monitor::ValueLines* lines READ lines CONSTANT)
    /// The row of the shown value, with `first` if no value precedes it, and `same` if an equal one does.
    Q_PROPERTY(QVariantMap shown READ shown NOTIFY shownChanged)
    /// The paths of the numbers in the newest value that has any, see numbersInValue().
    Q_PROPERTY(QStringList numbers READ numbers NOTIFY numbersChanged)
    Q_PROPERTY(QString plotted MEMBER plotted_ NOTIFY plottedChanged)
    Q_PROPERTY(dsmsg::ui::ChartSeries* series READ series CONSTANT)
    Q_PROPERTY(double newestAt READ newestAt NOTIFY stateChanged)
    Q_PROPERTY(double oldestAt READ oldestAt NOTIFY stateChanged)

public:
    explicit TopicHistory(QObject* parent = nullptr);

    /// All of the shown value as it was sent; in base64 if it is no text.
    Q_INVOKABLE QString shownText() const;
    /// The plotted number at that time; NaN: there was none yet.
    Q_INVOKABLE double numberAt(double time) const;

    bool cut() const { return cut_; }
    ValueLines* lines() { return &lines_; }
    QVariantMap shown() const;
    QStringList numbers() const { return numbers_; }
    ui::ChartSeries* series() { return &series_; }
    double newestAt() const { return rows_.empty() ? 0 : rows_.all().front().at; }
    double oldestAt() const { return rows_.empty() ? 0 : rows_.all().back().at; }

Q_SIGNALS:
    void topicChanged();
    void choiceChanged();
    void shownChanged();
    void numbersChanged();
    void plottedChanged();

private:
    void begin() override;
    void forget() override;
    void askPage(const QString& query, const std::function<void(TopicPage)>& then);
    void readOlder(quint64 before);
    void poll();
    void readNewer();
    void insert(int at, const std::vector<TopicValue>& values);
    int shownRow() const; ///< -1: none
    void showLines();
    void plot();

    Rows<TopicValue> rows_;
    ValueLines lines_;
    ui::ChartSeries series_;
    QString topic_;
    double chosen_ = 0;
    bool compares_ = false;
    bool cut_ = false;
    QStringList numbers_;
    QString plotted_;
    quint64 linesWanted_ = 0; ///< counts the requests for lines; only the last one's result is shown
};

} // namespace dsmsg::monitor
