// SPDX-License-Identifier: MIT
//
// What QueueAdmin and FlowAdmin share: how they name a job, ask the leader, and wait for an end.
#pragma once

#include <algorithm>
#include <utility>

#include <QTimer>

#include "core/client/Client.h"
#include "core/client/JsonText.h"
#include "core/client/QueueTypes.h"
#include "core/client/Route.h"

namespace dsmsg::client {

inline QString jobInQuery(const JobId& id, const std::optional<QString>& idSpace)
{
    const auto* seq = std::get_if<quint64>(&id);
    const QString space = idSpace ? QLatin1String("&id_space=") + inUrl(*idSpace) : QString();
    return seq ? QStringLiteral("seq=%1").arg(*seq)
               : QLatin1String("id=") + inUrl(std::get<QString>(id)) + space;
}

inline QByteArray jobInBody(const JobId& id, const std::optional<QString>& idSpace)
{
    const auto* seq = std::get_if<quint64>(&id);
    const QByteArray space = idSpace ? ",\"id_space\":" + jsonString(*idSpace) : QByteArray();
    return seq ? "\"seq\":" + QByteArray::number(*seq)
               : "\"id\":" + jsonString(std::get<QString>(id)) + space;
}

/// Makes a request whose answer `read` turns into a value. Cold code is compiled for size.
template <class Value>
[[gnu::cold]] void askLeader(Client& client, const Call::Request& request,
                             std::optional<Value> (*read)(const JsonObject&),
                             std::function<void(Result<Value>)> receiver)
{
    client.request(
        request, Client::To::Leader,
        [read, path = request.path, receiver = std::move(receiver)](const Result<QByteArray>& body) {
            if (!body)
                return receiver(body.error());
            JsonScanner scanner = scannerOf(viewOf(*body));
            JsonObject answer;
            if (auto value = answer.scan(scanner) ? read(answer) : std::nullopt)
                return receiver(std::move(*value));
            receiver(Error{Error::Kind::Corrupt,
                           "the answer to " + path.toStdString() + " is not from a dsmsg node"});
        });
}

/// One long poll. If the value has not ended and time is left, `again` is called instead of `receiver`.
template <class Value>
[[gnu::cold]] void awaitEnd(Client& client, Call::Request request,
                            std::optional<Value> (*read)(const JsonObject&), Milliseconds timeout,
                            std::function<void(Result<Value>)> receiver,
                            std::function<void(const Value&, Milliseconds left)> again)
{
    constexpr Milliseconds pollMax{2000}; // within the limit of one attempt
    constexpr Milliseconds pollMin{200};  // a node may answer early
    const auto asked = std::chrono::steady_clock::now();
    const double seconds = double(std::clamp(timeout, Milliseconds(0), pollMax).count()) / 1000;
    request.query += QLatin1String("&wait=") + QString::number(seconds);
    askLeader<Value>(
        client, request, read,
        [&client, timeout, asked, pollMin, receiver = std::move(receiver),
         again = std::move(again)](Result<Value> value) {
            const auto took = std::chrono::ceil<Milliseconds>(std::chrono::steady_clock::now() - asked);
            if (!value || value->hasEnded() || took >= timeout)
                return receiver(std::move(value));
            const Milliseconds pause = std::max(pollMin - took, Milliseconds(0));
            QTimer::singleShot(pause, &client,
                               [again, last = *value, left = timeout - took - pause] { again(last, left); });
        });
}

} // namespace dsmsg::client
