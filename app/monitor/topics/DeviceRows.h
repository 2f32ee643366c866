// SPDX-License-Identifier: GPL-3.0-or-later
//
// The devices of all nodes as rows, by client id. One reading takes every page of three lists; a cluster that
// is slow to answer is read less often.
#pragma once

#include <deque>

#include <QElapsedTimer>

#include "app/monitor/topics/Devices.h"
#include "app/monitor/topics/FollowedRows.h"

namespace dsmsg::monitor {

/// The field `entry` of a row has the members of its Device.
class DeviceRows : public dsmsg::monitor::FollowedRows
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString search MEMBER search_ NOTIFY selectionChanged)
    Q_PROPERTY(QString only MEMBER only_ NOTIFY selectionChanged) ///< a Device::state; "": all devices
    Q_PROPERTY(
        QVariantMap counts READ counts NOTIFY stateChanged) ///< by state, of those that the search finds
    Q_PROPERTY(bool cut READ cut NOTIFY stateChanged)       ///< a list has more than entriesMax entries
    Q_PROPERTY(QString silentNodes READ silentNodes NOTIFY stateChanged) ///< their clients are missing
    /// A node lacks the lists of sessions and incidents.
    Q_PROPERTY(bool oldNodes READ oldNodes NOTIFY stateChanged)

public:
    static constexpr int entriesMax = 20'000;

    explicit DeviceRows(QObject* parent = nullptr);

    /// Also finds a device that the search hides. Empty for an unknown id.
    Q_INVOKABLE QVariantMap entryOf(const QString& id) const;

    QVariantMap counts() const { return counts_; }
    bool cut() const { return cut_; }
    bool oldNodes() const { return oldNodes_; }
    QString silentNodes() const { return silentNodes_; }

Q_SIGNALS:
    void selectionChanged();

private:
    enum class List
    {
        Sessions,
        Clients,
        Incidents
    };
    struct Source
    {
        List list;
        QUrl url;
        QString node;
        QString narrowed{}; ///< the rest of the query, if it asks only for the searched device
        QString next{};
        int entries = 0;
    };
    struct Reading
    {
        std::deque<Source> sources;
        Devices devices; ///< belongs to the thread of the requests while one is in flight
        QStringList silentNodes;
        bool cut = false;
        bool oldNodes = false;
        QElapsedTimer time;
    };
    struct Page
    {
        QString next;
        int entries = 0;
        QString error;
        bool isMissing = false; ///< the node has no such route
    };

    void begin() override;
    void forget() override;
    static client::Call::Request requestOf(const Source& source);
    static Page readPage(const client::HttpReply& reply, const Source& source, Devices& devices);
    void readNext(const std::shared_ptr<Reading>& reading);
    void finish(const std::shared_ptr<Reading>& reading);
    void show();

    Rows<DevicePtr> rows_;
    std::vector<DevicePtr> all_;
    QString search_;
    QString only_;
    QVariantMap counts_;
    QString silentNodes_;
    bool cut_ = false;
    bool oldNodes_ = false;
};

} // namespace dsmsg::monitor
