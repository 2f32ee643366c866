// SPDX-License-Identifier: GPL-3.0-or-later
//
// Peer messages survive encoding and decoding unchanged, and malformed bytes are refused.
#include <QTest>

#include "core/replica/forwarding/PeerMessage.h"
#include "tests/support/Suite.h"

namespace dsmsg::replica {

using namespace queues;

using namespace std::chrono_literals;

class TestPeerMessage : public QObject
{
    Q_OBJECT

    static PeerMessage messages()
    {
        Submission full;
        full.token = UINT64_MAX;
        full.ack = AckLevel::All;
        full.draft = {{.ttl = 1h},
                      "m-1",
                      "alice",
                      "b\xc3\xb6"
                      "b",
                      R"({"order":12})",
                      UnixTime(17s),
                      {{-50ms, 10ms}}};
        Submission bare;
        bare.draft.msgId = "m-2";
        return Forwarded{true, {full, bare}};
    }
    static PeerMessage answers()
    {
        Accepted accepted;
        accepted.seq = Seq(7);
        accepted.message.msgId = "m-1";
        accepted.message.originalTs = UnixTime(-3s);
        accepted.message.receiveTs = UnixTime(17s);
        accepted.message.correction = {-50ms, 10ms, messaging::CorrectionMethod::Offset, true};
        accepted.committed = true;
        accepted.duplicate = true;
        accepted.receipt = {Term(2), LogIndex(9), std::vector<std::string>{"n1", "n3"}};
        accepted.leaderUrl = std::string("http://n1:8000");
        accepted.differs = true;
        Unavailable unavailable;
        unavailable.fate = Unavailable::Fate::Committed;
        unavailable.reason = "too few";
        unavailable.seq = Seq(8);
        unavailable.receipt = Receipt{Term(2), LogIndex(10), std::vector<std::string>{"n1"}};
        unavailable.passing = true;
        return Returned{
            {{1, accepted}, {2, Redirected{"http://n2:8000"}}, {3, unavailable}, {4, Unavailable{}}}};
    }

private Q_SLOTS:
    void headersAndBytesArrive()
    {
        Forwarded forwarded = std::get<Forwarded>(messages());
        const std::string plain = encode(forwarded);
        Draft& draft = forwarded.submissions[1].draft;
        draft.headers = {{"a", "1"}, {"b", ""}, {"a", "2"}};
        draft.contentType = "image/png";
        const std::string tagged = encode(forwarded);
        QVERIFY(tagged.starts_with(plain)); // earlier versions get nothing that they do not know

        const auto arrived = std::get<Forwarded>(decode(tagged).value()).submissions;
        QVERIFY(static_cast<const messaging::Properties&>(arrived.at(1).draft) == draft);
        QCOMPARE(arrived.at(0).draft.ttl, std::optional<Duration>(1h));
    }

    void theMarkOfAJobArrivesWithItsMessage()
    {
        Forwarded forwarded = std::get<Forwarded>(messages());
        forwarded.submissions[1].draft.fromJob = true;
        const auto arrived = std::get<Forwarded>(decode(encode(forwarded)).value()).submissions;
        QVERIFY(!arrived.at(0).draft.fromJob);
        QVERIFY(arrived.at(1).draft.fromJob);
        QCOMPARE(arrived.at(0).draft.ttl, std::optional<Duration>(1h));
    }

    /// The bytes are those of the first version with requests, which later ones must go on reading.
    void aStoredRequestStaysReadable()
    {
        const std::string stored =
            QByteArray::fromHex("04830700864171021a002dc6c041744177190fa083030540").toStdString();
        const auto read = std::get<ForwardedRequest>(decode(stored).value());
        QCOMPARE(std::get<TakeJobs>(read.request).wait, 4ms);
        // A later field goes to the end of its record, where earlier versions skip it.
        QCOMPARE(QByteArray::fromStdString(encode(read)).toHex(),
                 "04830700874171021a002dc6c041744177190fa00083030540");
    }

    void aReleaseTravelsAsTheBooleanThatRelease11Reads()
    {
        const auto answerAt = [](Release release) {
            ExchangedSessions sessions;
            sessions.release = release;
            return encode(ForwardedAnswer{1, sessions, {}});
        };
        for (const Release release : {Release::V1_0, Release::V1_1}) {
            const auto read = std::get<ForwardedAnswer>(decode(answerAt(release)).value());
            QVERIFY(std::get<ExchangedSessions>(read.answer).release == release);
        }
        const std::string mixed = answerAt(Release::V1_0);
        const std::string upgraded = answerAt(thisRelease);
        const auto [no, yes] = std::ranges::mismatch(mixed, upgraded);
        QVERIFY(no != mixed.end() && *no == '\xf4' && *yes == '\xf5'); // false and true in CBOR
    }

    void aListReplacesItsDefault()
    {
        const messaging::QueueRule rule{.backoff = {1h}};
        const auto read = std::get<ForwardedAnswer>(decode(encode(ForwardedAnswer{1, rule, {}})).value());
        QVERIFY(std::get<messaging::QueueRule>(read.answer) == rule);
    }

    void aMemberOfALaterVersionIsPassedOver()
    {
        const auto read = decode(QByteArray::fromHex("068281078141ff").toStdString());
        QCOMPARE(std::get<AwaitedRequests>(read.value()).ids, std::vector<CorrelationId>{7});
    }

    void everythingArrives()
    {
        const auto first = decode(encode(messages()));
        QVERIFY(first.ok());
        const Forwarded& forwarded = std::get<Forwarded>(*first);
        QVERIFY(forwarded.again);
        QCOMPARE(forwarded.submissions.size(), std::size_t(2));
        const Submission& full = forwarded.submissions.front();
        QVERIFY(full.token == UINT64_MAX && full.ack == AckLevel::All && !full.forward);
        QVERIFY(full.draft.recipient == "b\xc3\xb6"
                                        "b" &&
                full.draft.payload == R"({"order":12})");
        QVERIFY(full.draft.ts == UnixTime(17s) && full.draft.clock->offset == -50ms && full.draft.ttl == 1h);
        QVERIFY(!forwarded.submissions.back().draft.ts && !forwarded.submissions.back().draft.clock);

        const auto second = decode(encode(answers()));
        QVERIFY(second.ok());
        const auto& outcomes = std::get<Returned>(*second).outcomes;
        QCOMPARE(outcomes.size(), std::size_t(4));
        const auto& accepted = std::get<Accepted>(outcomes[0].result);
        QVERIFY(accepted.message ==
                std::get<Accepted>(std::get<Returned>(answers()).outcomes[0].result).message);
        QVERIFY(accepted.committed && accepted.duplicate && !accepted.expired && accepted.differs);
        QCOMPARE(*accepted.receipt.durableOn, (std::vector<std::string>{"n1", "n3"}));
        QCOMPARE(std::get<Redirected>(outcomes[1].result).leaderUrl, std::string("http://n2:8000"));
        const auto& unavailable = std::get<Unavailable>(outcomes[2].result);
        QVERIFY(unavailable.fate == Unavailable::Fate::Committed && unavailable.passing);
        QVERIFY(unavailable.receipt->index == LogIndex(10) && !std::get<Unavailable>(outcomes[3].result).seq);
    }

    void whatIsCutOffOrTooLongIsRefused()
    {
        for (const std::string& whole : {encode(messages()), encode(answers())}) {
            for (std::size_t size = 0; size < whole.size(); ++size)
                QVERIFY(!decode(whole.substr(0, size)).ok());
            QVERIFY(!decode(whole + '\0').ok());
        }
    }
};

} // namespace dsmsg::replica

DSMSG_SUITE(dsmsg::replica::TestPeerMessage)
#include "tst_peer_message.moc"
