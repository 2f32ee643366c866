// SPDX-License-Identifier: GPL-3.0-or-later
//
// A queue behind a FakeNode, which can lose answers, refuse messages and give leases to others.
#pragma once

#include <algorithm>
#include <map>
#include <set>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "FakeNode.h"

namespace dsmsg::test {

using Qt::Literals::StringLiterals::operator""_L1;

inline QJsonObject objectIn(const QByteArray& text)
{
    return QJsonDocument::fromJson(text).object();
}

/// The queue "q" with the messages 1, 2, 3, ... as API.md has it. A lease is the seq of its message.
struct FakeQueue
{
    FakeNode node{[this](const FakeRequest& request) { return serve(request); }};
    int count = 0;
    double lease = 30;
    QJsonValue timeLeft = QJsonValue::Undefined; ///< of each job that is handed out
    int last = 0; ///< handed out
    std::map<QString, QJsonArray> takes;
    QStringList told; ///< "1 done", without extensions
    std::map<int, int> extended;
    QStringList sent;         ///< ids
    std::set<QString> lost;   ///< leases that count no more
    int refusal = 413;        ///< of what is sent to `unwanted`
    QString unwanted;         ///< a recipient to whom nothing may be sent
    int answersLost = 0;      ///< of requests that are carried out
    QList<QByteArray> bodies; ///< of /settle
    QString release;          ///< that its answers name; empty: none

    explicit FakeQueue(int messages)
        : count(messages)
    {
    }

    QJsonArray take(const QJsonObject& wish)
    {
        QJsonArray& messages = takes[wish.value(QLatin1String("take_id")).toString()];
        const int max = wish.value(QLatin1String("max")).toInt();
        while (messages.isEmpty() ? last < count : messages.size() < max && last < count) {
            ++last;
            QJsonObject job{{"seq"_L1, last},
                            {"msg_id"_L1, QStringLiteral("m%1").arg(last)},
                            {"sender"_L1, "s"_L1},
                            {"recipient"_L1, "q"_L1},
                            {"corrected_ts"_L1, 1.5},
                            {"payload"_L1, last},
                            {"lease"_L1, QString::number(last)},
                            {"attempt"_L1, 1},
                            {"expires_in"_L1, lease}};
            job.insert("time_left"_L1, timeLeft);
            messages.append(job);
        }
        return messages;
    }

    FakeReply reply(int status, QJsonObject body)
    {
        body.insert(QStringLiteral("queue"), QStringLiteral("q"));
        if (!release.isEmpty())
            body.insert(QStringLiteral("release"), release);
        if (answersLost > 0 && answersLost-- > 0)
            return {{}, FakeReply::Then::Close};
        return answer(status, QJsonDocument(body).toJson(QJsonDocument::Compact));
    }

    FakeReply serve(const FakeRequest& request)
    {
        const QJsonObject body = objectIn(request.body);
        if (request.target == "/queue/q/settle")
            return settle(body, request.body);
        const QJsonArray messages = take(body);
        if (messages.isEmpty() && body.value(QLatin1String("wait")).toDouble() > 1)
            return {{}, FakeReply::Then::Silence};
        return reply(200, {{"messages"_L1, messages}});
    }

    FakeReply settle(const QJsonObject& body, const QByteArray& text)
    {
        const bool isRepeated = bodies.contains(text);
        bodies.append(text);
        const QJsonArray send = body.value(QLatin1String("send")).toArray();
        for (const auto& message : send) {
            if (message.toObject().value(QLatin1String("recipient")).toString() == unwanted)
                return answer(refusal, json("{'status':'refused','reason':'not to him'}"));
        }
        const QJsonArray asked = body.value(QLatin1String("results")).toArray();
        const bool nothing = !send.isEmpty() && std::any_of(asked.begin(), asked.end(), [&](const auto& one) {
            return lost.contains(one.toObject().value(QLatin1String("lease")).toString());
        });
        QJsonArray results;
        for (const auto& one : asked) {
            const QString name = one.toObject().value(QLatin1String("lease")).toString();
            const QString what = one.toObject().value(QLatin1String("do")).toString();
            QJsonObject result{{"lease"_L1, name},
                               {"status"_L1, nothing ? "unchanged"_L1 : "ok"_L1},
                               {"state"_L1, "done"_L1}};
            if (lost.contains(name)) {
                result = {
                    {"lease"_L1, name}, {"status"_L1, "lost"_L1}, {"reason"_L1, "somebody else has it"_L1}};
            } else if (what == QLatin1String("extend")) {
                ++extended[name.toInt()];
                result.insert(QStringLiteral("expires_in"), lease);
            } else if (!nothing && !isRepeated) {
                told.append(name + QLatin1Char(' ') + what);
            }
            results.append(result);
        }
        if (nothing)
            return reply(409, {{"status"_L1, "lost"_L1}, {"results"_L1, results}});
        for (const auto& message : send)
            sent.append(message.toObject().value(QLatin1String("msg_id")).toString());
        const QJsonValue wish = body.value(QLatin1String("take"));
        return reply(200, {{"status"_L1, "ok"_L1},
                           {"results"_L1, results},
                           {"messages"_L1, wish.isObject() ? take(wish.toObject()) : QJsonArray()}});
    }
};

} // namespace dsmsg::test
