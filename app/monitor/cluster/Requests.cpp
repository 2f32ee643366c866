// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/cluster/Requests.h"

#include <QTimer>

#include "core/client/Answers.h"

namespace dsmsg::monitor {

namespace {

constexpr std::chrono::seconds longestRequest{60};

std::function<std::function<void()>(client::HttpReply)> unread(std::function<void(client::HttpReply)> answer)
{
    return [answer = std::move(answer)](client::HttpReply reply) {
        return std::function<void()>([answer, reply = std::move(reply)] { answer(reply); });
    };
}

/// Makes a fresh read. If the node refuses it because it is cut off or behind, reads the node's own copy:
/// the monitor must show that, too.
void startFreshOrLocal(client::Http* http, const client::HttpRequest& request, client::Http::Answer answer)
{
    http->start(request, http, [http, request, answer = std::move(answer)](client::HttpReply reply) {
        if (reply.status == 503 && request.takesConsistency() &&
            client::readReason(reply.body).startsWith(u"this node may lack acknowledged messages"))
            return http->start(request.local(), http, answer);
        answer(std::move(reply));
    });
}

} // namespace

bool isSameAccess(const client::Access& a, const client::Access& b)
{
    return a.token == b.token && a.authorities == b.authorities && a.alwaysEncrypted == b.alwaysEncrypted;
}

Requests::Requests(QObject* parent)
    : QObject(parent)
{
    thread_.setObjectName(QStringLiteral("requests"));
    here_.moveToThread(&thread_);
    thread_.start();
    setAccess({});
}

Requests::~Requests()
{
    QMetaObject::invokeMethod(
        &here_,
        [this] {
            const QObjectList all = here_.children();
            qDeleteAll(all);
        },
        Qt::BlockingQueuedConnection);
    thread_.quit();
    thread_.wait();
}

void Requests::setAccess(const client::Access& access)
{
    access_ = access;
    QMetaObject::invokeMethod(&here_, [this, access] {
        // Requests in flight still get their answers.
        if (http_)
            QTimer::singleShot(longestRequest, http_, &QObject::deleteLater);
        http_ = new client::Http(QNetworkProxy::NoProxy, access);
        http_->setParent(&here_);
    });
}

void Requests::start(const client::HttpRequest& request, QObject* owner,
                     std::function<void(client::HttpReply)> answer)
{
    startIn(&Requests::http_, request, owner, unread(std::move(answer)));
}

void Requests::startWithoutToken(const client::HttpRequest& request, QObject* owner,
                                 std::function<void(client::HttpReply)> answer)
{
    QMetaObject::invokeMethod(&here_, [this] {
        if (anonymous_)
            return;
        anonymous_ = new client::Http(QNetworkProxy::NoProxy);
        anonymous_->setParent(&here_);
    });
    startIn(&Requests::anonymous_, request, owner, unread(std::move(answer)));
}

void Requests::startIn(client::Http* Requests::*http, const client::HttpRequest& request, QObject* owner,
                       std::function<std::function<void()>(client::HttpReply)> work)
{
    // The pointer is looked into in the GUI thread only, where its object lives and ends.
    auto inThread = [this, http, owner = QPointer<QObject>(owner), request, work = std::move(work)] {
        startFreshOrLocal(this->*http, request, [this, owner, work](client::HttpReply reply) {
            QMetaObject::invokeMethod(
                this,
                [owner, rest = work(std::move(reply))] {
                    if (owner)
                        rest();
                },
                Qt::QueuedConnection);
        });
    };
    QMetaObject::invokeMethod(&here_, std::move(inThread), Qt::QueuedConnection);
}

} // namespace dsmsg::monitor
