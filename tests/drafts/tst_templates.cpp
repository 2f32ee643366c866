// SPDX-License-Identifier: GPL-3.0-or-later
//
// Expanding templates: the values of variables, and the check that the result is JSON.
#include <QRegularExpression>
#include <QTest>

#include "app/drafts/JsonCheck.h"
#include "app/drafts/PayloadTemplate.h"
#include "core/client/Types.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::drafts;
using Format = PayloadTemplate::Format;

namespace {

QString expand(const QString& text, Format format, const PayloadTemplate::Own& own = {}, quint64 n = 7)
{
    Random random(1);
    const auto parsed = PayloadTemplate::parse(text, format, own);
    if (const auto* problem = std::get_if<PayloadTemplate::Problem>(&parsed))
        return QStringLiteral("at %1: %2").arg(problem->position).arg(problem->text);
    const UnixTime now(std::chrono::microseconds(1'700'000'000'250'000));
    return std::get<PayloadTemplate>(parsed).expand({n, now, random});
}

} // namespace

class TestTemplates : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void variables_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected"); // a regular expression
        QTest::newRow("none") << "plain"
                              << "plain";
        QTest::newRow("empty") << ""
                               << "";
        QTest::newRow("number") << "no. {{n}}"
                                << "no\\. 7";
        QTest::newRow("spaces") << "{{ n }}"
                                << "7";
        QTest::newRow("time") << "{{now}}"
                              << "1700000000\\.250000";
        QTest::newRow("iso") << "{{iso}}"
                             << "2023-11-14T22:13:20\\.250Z";
        QTest::newRow("uuid") << "{{uuid}}"
                              << "[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}";
        QTest::newRow("random") << "{{random 3 3}}"
                                << "3";
        QTest::newRow("negative") << "{{random -5 -5}}"
                                  << "-5";
        QTest::newRow("pick") << "{{pick a|b c|d}}"
                              << "a|b c|d";
        QTest::newRow("fill") << "{{fill 12}}"
                              << "[a-z]{12}";
        QTest::newRow("own") << "{{city}}!"
                             << "Oslo!";
        QTest::newRow("braces") << "\\{{n}}"
                                << "\\{\\{n\\}\\}";
        QTest::newRow("a single brace") << "{n}"
                                        << "\\{n\\}";
        QTest::newRow("unknown") << "a {{nn}}"
                                 << "at 2: there is no variable 'nn'.*";
        QTest::newRow("open") << "a {{n"
                              << "at 2: the closing .* is missing.*";
        QTest::newRow("random without limits") << "{{random 1}}"
                                               << "at 0: 'random' takes.*";
        QTest::newRow("random upside down") << "{{random 9 1}}"
                                            << "at 0: 'random' takes.*";
        QTest::newRow("fill too much") << "{{fill 99999999}}"
                                       << "at 0: 'fill' takes.*";
        QTest::newRow("superfluous") << "{{n 1}}"
                                     << "at 0: 'n' takes nothing.*";
    }
    void variables()
    {
        QFETCH(QString, text);
        QFETCH(QString, expected);
        const QString result = expand(text, Format::Text, {{QStringLiteral("city"), QStringLiteral("Oslo")}});
        QVERIFY2(QRegularExpression(QRegularExpression::anchoredPattern(expected)).match(result).hasMatch(),
                 qPrintable(result));
    }

    /// Inside a string a value is escaped, outside it is inserted as it is.
    void valuesCannotBreakJson()
    {
        const PayloadTemplate::Own own{{QStringLiteral("v"), QStringLiteral("a\"b\\c")},
                                       {QStringLiteral("list"), QStringLiteral("[1,2]")}};
        QCOMPARE(
            expand(QStringLiteral("{\"k\": \"{{v}}\", \"l\": {{list}}, \"n\": {{n}}}"), Format::Json, own),
            QStringLiteral("{\"k\": \"a\\\"b\\\\c\", \"l\": [1,2], \"n\": 7}"));
        QCOMPARE(expand(QStringLiteral("[\"\\\"{{v}}\"]"), Format::Json, own),
                 QStringLiteral("[\"\\\"a\\\"b\\\\c\"]"));
        QCOMPARE(expand(QStringLiteral("{{v}}"), Format::Text, own), QStringLiteral("a\"b\\c"));
    }

    void oneSeedGivesTheSameMessages()
    {
        const QString text = QStringLiteral("{{uuid}} {{random 1 1000000}} {{fill 9}}");
        QCOMPARE(expand(text, Format::Text), expand(text, Format::Text));
    }

    void json_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("line");
        QTest::addColumn<int>("column");
        QTest::newRow("number") << "12345678901234567890" << 0 << 0;
        QTest::newRow("text") << "\"x\"" << 0 << 0;
        QTest::newRow("null") << " null " << 0 << 0;
        QTest::newRow("object") << "{\"a\": [1, 2.0, 1e3]}" << 0 << 0;
        QTest::newRow("nothing") << "  " << 1 << 1;
        QTest::newRow("two values") << "1, 2" << 1 << 1;
        QTest::newRow("bare word") << "{\n  \"a\": yes\n}" << 2 << 8;
        QTest::newRow("no colon") << "{\"a\" 1}" << 1 << 6;
    }
    void json()
    {
        QFETCH(QString, text);
        QFETCH(int, line);
        QFETCH(int, column);
        const auto problem = checkJson(text);
        QCOMPARE(problem.has_value(), line > 0);
        QCOMPARE(client::isJsonValue(text.toUtf8()), !problem.has_value());
        if (!problem)
            return;
        QVERIFY(!problem->text.isEmpty());
        const TextPlace place = placeOf(text, problem->position);
        QCOMPARE(place.line, line);
        QVERIFY2(std::abs(place.column - column) <= 1, qPrintable(QString::number(place.column)));
    }

    void indenting()
    {
        QCOMPARE(indentedJson(QStringLiteral("{\"a\":[1.0,{}],\"b\":\"x, {y}\\\"\",\"c\":[ ]}")),
                 QStringLiteral(
                     "{\n  \"a\": [\n    1.0,\n    {}\n  ],\n  \"b\": \"x, {y}\\\"\",\n  \"c\": []\n}"));
        QCOMPARE(indentedJson(QStringLiteral("{broken")), QStringLiteral("{broken"));
        QCOMPARE(indentedJson(QStringLiteral("{\"n\": {{n}}}")), QStringLiteral("{\"n\": {{n}}}"));
    }
};

DSMSG_SUITE(TestTemplates)
#include "tst_templates.moc"
