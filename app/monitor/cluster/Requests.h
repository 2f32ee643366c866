// SPDX-License-Identifier: GPL-3.0-or-later
//
// HTTP without ever keeping the GUI thread busy: requests go out, and their answers are read, in a thread of
// their own. It also holds the credentials for all of the monitor's connections.
#pragma once

#include <functional>
#include <memory>

#include <QObject>
#include <QPointer>
#include <QThread>

#include "core/client/Http.h"

namespace dsmsg::monitor {

bool isSameAccess(const client::Access& a, const client::Access& b);

class Requests : public QObject
{
    Q_OBJECT

public:
    explicit Requests(QObject* parent = nullptr);
    ~Requests() override; ///< breaks off what is under way

    /// Sets the token and the trusted authorities for all later requests.
    void setAccess(const client::Access& access);
    const client::Access& access() const { return access_; }

    /// `answer` is called in the GUI thread, later, once; never when `owner` is destroyed before.
    void start(const client::HttpRequest& request, QObject* owner,
               std::function<void(client::HttpReply)> answer);

    /// Sends a request without the token, for a node that may turn out to take TLS only.
    void startWithoutToken(const client::HttpRequest& request, QObject* owner,
                           std::function<void(client::HttpReply)> answer);

    /// The same, with `read` called first in the other thread: for answers whose parsing takes time.
    template <class Value>
    void start(const client::HttpRequest& request, QObject* owner,
               std::function<Value(const client::HttpReply&)> read, std::function<void(Value)> answer)
    {
        startIn(&Requests::http_, request, owner,
                [read = std::move(read), answer = std::move(answer)](client::HttpReply reply) {
                    auto value = std::make_shared<Value>(read(reply));
                    return std::function<void()>([value, answer] { answer(std::move(*value)); });
                });
    }

    QThread& thread() { return thread_; } ///< where streams are read too

private:
    /// `work` runs in the other thread and returns what is to run here.
    void startIn(client::Http* Requests::*http, const client::HttpRequest& request, QObject* owner,
                 std::function<std::function<void()>(client::HttpReply)> work);

    client::Access access_;
    QThread thread_;
    QObject here_;                 ///< lives in thread_; the context for calls in that thread
    client::Http* http_ = nullptr; ///< a child of here_, as are earlier ones with requests in flight
    client::Http* anonymous_ = nullptr; ///< sends no token; made in thread_ when it is first needed
};

} // namespace dsmsg::monitor
