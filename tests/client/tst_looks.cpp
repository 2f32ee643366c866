// SPDX-License-Identifier: GPL-3.0-or-later
//
// Liveness probes ("looks"): how the client finds out whether a node that does not answer is alive.
#include <QTest>

#include "FakeNode.h"
#include "core/client/Http.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg;
using namespace dsmsg::client;
using namespace dsmsg::test;

namespace {

/// A node that answers neither requests nor probes until it is told to, and a client of it.
struct SlowNode
{
    SlowNode() { node.answersLooks = false; }

    void ask(Milliseconds aliveWithin)
    {
        HttpRequest request;
        request.url = node.url();
        request.timeout = Milliseconds(60'000);
        request.aliveWithin = aliveWithin;
        http.start(request, &http, [this](const HttpReply& reply) { statuses << reply.status; });
    }

    FakeNode node{[](const FakeRequest&) { return FakeReply{{}, FakeReply::Then::Stream}; }};
    QList<int> statuses;
    Http http{QNetworkProxy(QNetworkProxy::NoProxy)};
};

} // namespace

class TestLooks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // Each probe may cost a connection, and with it a TLS handshake.
    void requestsShareTheirLooks()
    {
        SlowNode slow;
        for (int i = 0; i < 6; ++i)
            slow.ask(Milliseconds(600));
        QTRY_COMPARE(slow.statuses, QList<int>(6, 0));
        QTRY_COMPARE(slow.node.looks, 1);
    }

    void aRequestOutlastsTheLookThatItJoined()
    {
        SlowNode slow;
        slow.ask(Milliseconds(1));
        QTRY_VERIFY(slow.node.looks == 1 && slow.statuses.size() == 1);
        slow.node.answersLooks = true;
        slow.ask(Milliseconds(60'000));
        QTRY_VERIFY(slow.node.looks > 1 || slow.statuses.size() > 1);
        slow.node.push(acknowledge(7).bytes);
        QTRY_COMPARE(slow.statuses, (QList<int>{0, 200}));
    }
};

DSMSG_SUITE(TestLooks)
#include "tst_looks.moc"
