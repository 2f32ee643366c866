// SPDX-License-Identifier: GPL-3.0-or-later
//
// Searches the log for a text, backwards from a position, page by page: no node has an index of contents.
// Pages are read and searched in the thread of the requests.
#pragma once

#include <QObject>
#include <QUrl>
#include <QtQml/qqmlregistration.h>

#include "app/monitor/messages/MessageFilter.h"
#include "app/monitor/messages/MessageRow.h"

namespace dsmsg::monitor {

class Requests;

class LogSearch : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("MessageBrowser.logSearch")
    Q_PROPERTY(bool running READ running NOTIFY changed)
    Q_PROPERTY(double searched READ searched NOTIFY changed) ///< messages, since start()
    Q_PROPERTY(double progress READ progress NOTIFY changed) ///< of the kept messages, 0 to 1
    Q_PROPERTY(bool exhausted READ exhausted NOTIFY changed) ///< no match before the start position
    Q_PROPERTY(QString error READ error NOTIFY changed)

public:
    /// `requests` outlives it.
    explicit LogSearch(Requests& requests);

    /// Searches the messages that pass the filter and lie before `position`.
    void start(const QUrl& node, const MessageFilter& filter, const QString& text, quint64 position);
    Q_INVOKABLE void cancel();

    bool running() const { return running_; }
    double searched() const { return double(searched_); }
    double progress() const;
    bool exhausted() const { return exhausted_; }
    QString error() const { return error_; }

Q_SIGNALS:
    void changed();
    void found(quint64 position);

private:
    /// The result of one page.
    struct Part
    {
        std::optional<quint64> match; ///< the newest
        std::optional<quint64> next;  ///< where older ones begin; none: there are none
        quint64 first = 0;            ///< the oldest that is kept
        qsizetype count = 0;
        QString error;
    };
    static Part read(const MessageRows& page, client::Order order, const QString& text);
    void ask();
    void take(const Part& part);

    Requests& requests_;
    QUrl node_;
    MessageFilter filter_;
    QString text_;
    quint64 from_ = 0;
    quint64 position_ = 0;
    quint64 first_ = 0;
    quint64 searched_ = 0;
    quint64 generation_ = 0; ///< answers to an earlier search are ignored
    bool running_ = false;
    bool exhausted_ = false;
    QString error_;
};

} // namespace dsmsg::monitor
