// SPDX-License-Identifier: GPL-3.0-or-later
//
// The messages that contain a text, newest first. No node has an index of contents, so the log is read
// backwards, page by page. Pages are read and searched in the thread of the requests.
#pragma once

#include <QUrl>
#include <QtQml/qqmlregistration.h>

#include "app/monitor/messages/MessageFilter.h"
#include "app/monitor/messages/MessageRow.h"
#include "app/monitor/rows/Rows.h"

namespace dsmsg::monitor {

class Requests;

class LogSearch : public dsmsg::monitor::RowModel
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("MessageBrowser.logSearch")
    Q_PROPERTY(bool running READ running NOTIFY changed)
    Q_PROPERTY(double searched READ searched NOTIFY changed) ///< messages, since start()
    Q_PROPERTY(double found READ found NOTIFY changed) ///< matches, including those dropped from the rows
    Q_PROPERTY(double progress READ progress NOTIFY changed) ///< of the kept messages, 0 to 1
    Q_PROPERTY(bool exhausted READ exhausted NOTIFY changed) ///< it has reached the oldest message
    Q_PROPERTY(QString error READ error NOTIFY changed)

public:
    static constexpr int capacity = 20'000; ///< the search stops after the page that brings so many rows

    /// `requests` outlives it.
    explicit LogSearch(Requests& requests);

    /// Forgets the last search, and prepares one for the messages that pass the filter.
    void prepare(const MessageFilter& filter, const QString& text);
    /// Resumes the search at this node. If the list is full, rows are dropped first.
    void run(const QUrl& node);
    Q_INVOKABLE void stop();
    QVariantMap get(int row) const override; ///< as MessageModel does

    bool running() const { return running_; }
    double searched() const { return double(searched_); }
    double found() const { return double(found_); }
    double progress() const;
    bool exhausted() const { return exhausted_; }
    QString error() const { return error_; }

Q_SIGNALS:
    void changed();

private:
    void ask();
    void take(MessageRows page);

    Requests& requests_;
    Rows<MessageRow> rows_;
    QUrl node_;
    MessageFilter filter_;
    QString text_;
    quint64 top_ = 0;      ///< the position after the first page; 0: none was read
    quint64 position_ = 0; ///< messages before it are not searched yet
    quint64 bottom_ = 0;   ///< the oldest position that can match
    quint64 searched_ = 0;
    quint64 found_ = 0;
    quint64 generation_ = 0; ///< answers to an earlier run are ignored
    bool running_ = false;
    bool exhausted_ = false;
    QString error_;
};

} // namespace dsmsg::monitor
