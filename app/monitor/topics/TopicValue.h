// SPDX-License-Identifier: GPL-3.0-or-later
//
// Messages as the values of topics, read from the pages of GET /messages and GET /retained. Any thread.
#pragma once

#include <vector>

#include <QMap>
#include <QString>

#include "core/client/Http.h"

namespace dsmsg::monitor {

/// A `before` that asks for the newest messages.
inline constexpr quint64 beyondNewestSeq = quint64(1) << 53;

struct TopicValue
{
    QString topic;
    quint64 seq = 0;    ///< 0: there is no value
    double at = 0;      ///< when the leader got it
    QString preview;    ///< the beginning of a text, on one line
    QString binaryType; ///< the content type of bytes that are no text; else empty
    qsizetype size = 0; ///< of the body, in bytes
    bool retained = false;
    // Only with Keep::Whole
    int qos = -1; ///< -1: it was not published by MQTT
    QString publisher;
    QByteArray body; ///< as a subscriber gets it
    QMap<QString, double> numbers;

    /// An empty retained message deletes the value of its topic.
    bool deletes() const { return retained && size == 0; }
    bool exists() const { return seq != 0 && !deletes(); }
};

struct TopicPage
{
    enum class Keep
    {
        Preview,
        Whole
    };

    std::vector<TopicValue> values; ///< the newest first
    quint64 next = 0;               ///< `next_after` or `next_before`
    QString nextRetained;           ///< `next` of GET /retained; empty: this is the last page
    QString clusterId;              ///< GET /retained has none
    qsizetype bytes = 0;            ///< of the answer
    int status = 0;
    QString error; ///< why there is no page
};

TopicPage readTopicPage(const client::HttpReply& reply, TopicPage::Keep keep);

/// The order of names for people: digits count as numbers, so "lamp2" comes before "lamp10".
struct NaturalOrder
{
    bool operator()(QStringView a, QStringView b) const;
};

} // namespace dsmsg::monitor
