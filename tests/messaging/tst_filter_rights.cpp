// SPDX-License-Identifier: GPL-3.0-or-later
//
// The relations between filters on which rights rest, and the stored forms of users.
#include <QTest>

#include "core/messaging/Orders.h"
#include "tests/support/Suite.h"

namespace dsmsg::messaging {

class TestFilterRights : public QObject
{
    Q_OBJECT

    /// All valid filters of these levels, up to `depth` of them.
    static std::vector<std::string> allOf(const std::vector<std::string>& levels, int depth)
    {
        std::vector<std::string> all = levels;
        for (std::size_t i = 0; std::ranges::count(all[i], '/') < depth - 1; ++i) {
            for (const std::string& level : levels)
                all.push_back(all[i] + '/' + level);
        }
        std::erase_if(all, [](const std::string& text) { return !TopicFilter::parse(text); });
        return all;
    }
    static Order stored(const char* hex)
    {
        const std::string bytes = QByteArray::fromHex(hex).toStdString();
        CborReader reader(bytes);
        const Order order = readOrder(reader);
        return reader.finished() && needOf(order).release == Release::V1_1 ? order : Order();
    }

private Q_SLOTS:
    void theRelationsAgreeWithEveryTopic()
    {
        const auto filters = allOf({"a", "$b", "+", "#"}, 3);
        const auto topics = allOf({"a", "$b", ""}, 4);
        for (const std::string& one : filters) {
            for (const std::string& other : filters) {
                bool overlap = false;
                bool includes = true;
                for (const std::string& topic : topics) {
                    overlap = overlap || (filterMatches(one, topic) && filterMatches(other, topic));
                    includes = includes && (filterMatches(one, topic) || !filterMatches(other, topic));
                }
                QCOMPARE(filtersOverlap(one, other), overlap);
                QVERIFY(includes || !filterIncludes(one, other));
            }
            QVERIFY(filterIncludes(one, one));
        }
    }

    void aDenialWithoutItsClientIdIsWide()
    {
        const Token token{"t", {}, {}, {{Act::Read}, {Act::Deny, "keys/%c/own"}}, {}, {}};
        QVERIFY(token.may(Act::Read, "keys/a/own", "b"));
        for (const char* client : {"a", "", "#"})
            QVERIFY(!token.may(Act::Read, "keys/a/own", client));
    }

    void storedSamplesOpen()
    {
        const Token user = std::get<SetToken>(stored("8305 66757365723a61 a5 01 66757365723a61"
                                                     "02 56 00112233445566778899aabbccddeeff 757365723a61"
                                                     "06 82 06 622575 0e 64626f7468 0f 63243624"))
                               .token.value_or(Token());
        QCOMPARE(user.login + user.passwordHash, "both$6$");
        QVERIFY(user.may(Act::Send, "a"));
        QVERIFY(Access({user}).withHash(user.secretHash));

        const RetentionRule rule{"#", {.lastValue = true, .unstored = true}, true};
        QCOMPARE(stored("8202 a4 01 6123 06 f5 07 f5 08 f5"), Order(rule));
        QCOMPARE(stored("820b 85 01 02 00 f4 81 83 00 07 80"),
                 Order(SessionSteps{1, 2, {{0, steps::Stop{}}}}));
    }
};

} // namespace dsmsg::messaging

DSMSG_SUITE(dsmsg::messaging::TestFilterRights)
#include "tst_filter_rights.moc"
