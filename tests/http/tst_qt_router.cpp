// SPDX-License-Identifier: GPL-3.0-or-later
//
// QHttpServer finds the route of a request, also where its decoded path would mislead it.
#include <QTest>

#include "core/http/QtRouter.h"
#include "tests/support/Suite.h"

namespace dsmsg::test {

class TestQtRouter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void findsTheRoute_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<QByteArray>("expected"); // route, "other" for another method, and the segment
        const auto row = [](const char* line, const char* expected) {
            QTest::newRow(line) << QByteArray(line) << QByteArray(expected);
        };
        row("POST /send?x=1", "0 ");
        row("POST /%73end", "0 ");
        row("GET /send", "0 other ");
        row("PROPFIND /send", "0 other ");
        row("POST /send/", "none");
        row("POST /send%0A", "none");
        row("HEAD /a.json", "1 ");
        row("GET /aXjson", "none");
        row("GET /queue/mail", "2 mail");
        row("GET /queue/", "none");
        row("GET /queue/a%2Ftake", "2 a/take");
        row("POST /queue/a%2Ftake", "2 other a/take");
        row("POST /queue/a%2Fb/take", "3 a/b");
        row("POST /queue/a%0A/take", "3 a\n");
        row("POST /queue/%252F+%C3%A4/take", "3 %2F+\xc3\xa4");
        row("POST /queue/100%/take", "3 100%");
        row("POST /queue/%FF/take", "3 a name in the path is not UTF-8");
        row("OPTIONS *", "none");
    }
    void findsTheRoute()
    {
        QFETCH(const QByteArray, line);
        QFETCH(const QByteArray, expected);
        using http::Method;
        http::QtRouter router({{0, Method::Post, "/send"},
                               {1, Method::Get, "/a.json"},
                               {2, Method::Get, "/queue/{name}"},
                               {3, Method::Post, "/queue/{name}/take"}});
        for (int time = 0; time < 2; ++time) { // the second one comes from the cache
            const http::Request* request = router.parse(line.toStdString() + " HTTP/1.1\r\nHost: a\r\n\r\n");
            QVERIFY(request != nullptr);
            const std::string found = !request->route ? "none"
                                                      : std::to_string(*request->route) +
                                                            (request->otherMethod ? " other " : " ") +
                                                            request->segment + request->pathFlaw;
            QCOMPARE(QByteArray::fromStdString(found), expected);
        }
    }
};

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestQtRouter)
#include "tst_qt_router.moc"
