// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tree of topics and the texts of values, without a cluster.
#include <algorithm>

#include <QTest>

#include "app/monitor/topics/TopicTree.h"
#include "app/monitor/topics/ValueText.h"
#include "tests/monitor/window/WindowTest.h"

namespace dsmsg::test {

using namespace Qt::StringLiterals;

class TestTopicValues : public QObject
{
    Q_OBJECT

    static monitor::TopicValue retained(const QString& topic, quint64 seq, qsizetype size = 1)
    {
        monitor::TopicValue value;
        value.topic = topic;
        value.seq = seq;
        value.size = size;
        value.retained = true;
        return value;
    }
    static QString listed(monitor::TopicTree& tree)
    {
        QStringList topics;
        for (const monitor::TopicTree::Level* level : tree.list())
            topics.append(level->topic);
        return topics.join(u' ');
    }
    static QString joined(const std::vector<monitor::ValueLine>& lines)
    {
        QStringList texts;
        for (const monitor::ValueLine& line : lines)
            texts.append((line.change > 0 ? u"+"_s : line.change < 0 ? u"-"_s : QString()) + line.text);
        return texts.join(u'|');
    }

private Q_SLOTS:
    void levelsMayBeEmptyAndNumbersSortAsNumbers()
    {
        monitor::TopicTree tree;
        for (const QString& topic : {u"b10"_s, u"b9/"_s, u"/a"_s, u"b9x"_s, u"b"_s, u"b09"_s})
            tree.take(retained(topic, 1), 0);
        QCOMPARE(listed(tree), u" /a b b9 b9/ b9x b09 b10"_s);
        QCOMPARE(tree.topics(), 6);
    }

    void aDeletionOutranksAnOlderValueThatIsReadLater()
    {
        monitor::TopicTree tree;
        tree.take(retained(u"a/b"_s, 5, 0), 0);
        tree.take(retained(u"a/b"_s, 4), 0);
        QCOMPARE(listed(tree), QString());
        tree.take(retained(u"a/b"_s, 6), 0);
        QCOMPARE(listed(tree), u"a a/b"_s);
    }

    void aSearchUnfoldsAndLeavesTheFoldsAsTheyWere()
    {
        monitor::TopicTree tree;
        tree.take(retained(u"home/Küche/lamp"_s, 1), 0);
        tree.take(retained(u"home/hall/lamp"_s, 2), 0);
        tree.setAllFolded(true);
        tree.search({u"lamp"_s, u"kÜ"_s});
        QCOMPARE(listed(tree), u"home home/Küche home/Küche/lamp"_s);
        tree.search({});
        QCOMPARE(listed(tree), u"home"_s);
    }

    void aFullTreeSaysSoAndStillUpdatesItsTopics()
    {
        monitor::TopicTree tree;
        for (int number = 0; !tree.isFull(); ++number)
            tree.take(retained(QString::number(number) + u"/a"_s.repeated(99), 1), 0);
        QCOMPARE(tree.levels().size(), monitor::TopicTree::levelsMax);
        tree.take(retained(u"0"_s + u"/a"_s.repeated(99), 2, 0), 0);
        QCOMPARE(tree.topics(), int(monitor::TopicTree::levelsMax / 100) - 1);
    }

    void aDifferenceHasTheChangesAndTheirNeighbours()
    {
        QCOMPARE(joined(monitor::differenceOfValues("on", "off")), u"-on|+off"_s);
        QCOMPARE(joined(monitor::differenceOfValues("1\n2\n3\n4\n5\n6\n7", "1\n2\n3\n4\n6\nx\n7")),
                 u"…|3|4|-5|6|+x|7"_s);
        QCOMPARE(joined(monitor::differenceOfValues(R"({"a":1.0})", R"({"a":1.50})")),
                 uR"({|-  "a": 1.0|+  "a": 1.50|})"_s);
        QCOMPARE(monitor::differenceOfValues(QByteArray("a\n").repeated(3000) + 'a',
                                             QByteArray("b\n").repeated(3000) + 'b')
                     .size(),
                 6002U);
    }

    void longLinesAreBrokenAndBytesAreHex()
    {
        const QString text = u"x"_s + u"😀"_s.repeated(600);
        const auto lines = monitor::linesOfValue(text.toUtf8());
        QVERIFY(std::ranges::all_of(lines, [](const monitor::ValueLine& line) {
            return line.text.size() < 502 && line.text.isValidUtf16();
        }));
        QCOMPARE(joined(lines).remove(u'|'), text);
        QVERIFY(joined(monitor::linesOfValue("\xff\xd8")).contains(u"ff d8"_s));
    }

    void numbersAreFoundByTheirPaths()
    {
        using Numbers = QMap<QString, double>;
        QCOMPARE(monitor::numbersInValue(" +21.5\n"), Numbers({{QString(), 21.5}}));
        QCOMPARE(monitor::numbersInValue(R"({"a":{"b":[1,"2.5"]},"on":true,"name":"x","c":null})"),
                 Numbers({{u"a.b[0]"_s, 1}, {u"a.b[1]"_s, 2.5}, {u"on"_s, 1}}));
        for (const char* none : {"", "on", "nan", "1,2", "1e999"})
            QVERIFY2(monitor::numbersInValue(none).isEmpty(), none);
    }
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestTopicValues)
#include "tst_topic_values.moc"
