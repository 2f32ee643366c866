// SPDX-License-Identifier: GPL-3.0-or-later
//
// The checkers of what may enter the log and what must stay are shown to fail: tokens, ids, values out of
// range, and messages that are not due. One leader with a log drawn by hand, first healthy, then broken in
// one way.
#include <QtTest>

#include "app/sim/checkers/Applicable.h"
#include "app/sim/checkers/IdConflicts.h"
#include "app/sim/checkers/KnownTokens.h"
#include "app/sim/checkers/Rights.h"
#include "app/sim/world/TokenKeeper.h"
#include "core/messaging/compat/CommandVersions.h"
#include "tests/sim/Drawing.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::sim;
using namespace std::chrono_literals;
using replica::Denied;

namespace {

messaging::Message letter(const Address& address)
{
    return {{}, address.first, std::string(messaging::unnamedSender), address.second, "1", {}, {}, {}};
}

replica::Accepted acceptedBy(LogIndex index, Term term)
{
    replica::Accepted accepted;
    accepted.receipt = {term, index, {}};
    return accepted;
}

/// The leader of a drawing, and the checkers that watch it.
struct Gate : Drawing
{
    CommittedLog committed;
    Applicable applicable;
    Removals removals{committed};
    Jobs jobs{committed};
    TokenHistory tokens{committed};
    Rights rights{committed, tokens};
    IdConflicts ids{committed, removals};
    KnownTokens known{tokens};

    void commit(const std::vector<messaging::Message>& messages,
                const std::vector<messaging::Order>& orders = {})
    {
        raft::Write write;
        write.entries = {
            entry((++node(0).commit).value, 1, raft::EntryKind::Command,
                  messaging::encodeBatch(messages, UnixTime(1h), orders, messaging::markingVersion))};
        append(0, write.entries[0]);
        for (Checker* checker : std::initializer_list<Checker*>{&committed, &applicable, &removals, &jobs,
                                                                &tokens, &rights, &ids}) {
            checker->onWrite(cluster, node(0), write);
            checker->onStep(cluster, node(0));
        }
    }
    void enforce(const messaging::SetToken& change)
    {
        commit({}, {change});
        tokens.onTokens(cluster, node(0), {committed.last(), true, false});
    }
    /// "keeper" may do everything, "narrow" may send to bob.
    void close()
    {
        enforce(TokenKeeper::creation("keeper", {messaging::Act::Administer}));
        enforce(TokenKeeper::creation("narrow", {messaging::Act::Send, "bob"}));
    }
    void submit(const Address& address, const std::string& token = "keeper")
    {
        replica::Submission submission;
        submission.draft.msgId = address.first;
        submission.draft.sender = messaging::unnamedSender;
        submission.draft.recipient = address.second;
        if (!token.empty())
            submission.credential = TokenKeeper::credentialOf(token);
        rights.onSubmission(cluster, submission);
        ids.onSubmission(cluster, submission);
    }
    void send(const Address& address, const std::string& token = "keeper")
    {
        submit(address, token);
        commit({letter(address)});
    }
    void removeByRule(Seq seq)
    {
        commit({}, {messaging::RetentionRule{"bob", {1s, 0, 0}}});
        node(0).time.cluster = UnixTime(10s);
        commit({}, {messaging::Removal{{{seq, 1}}}});
    }
};

} // namespace

class AdmissionCheckers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aForbiddenMessageIsSeen_data()
    {
        QTest::addColumn<QString>("token");
        QTest::addColumn<QString>("recipient");
        QTest::newRow("no token") << ""
                                  << "bob";
        QTest::newRow("unknown") << "other"
                                 << "bob";
        QTest::newRow("narrow") << "narrow"
                                << "eve";
    }
    void aForbiddenMessageIsSeen()
    {
        QFETCH(QString, token);
        QFETCH(QString, recipient);
        Gate gate;
        gate.close();
        gate.send({"1", "bob"}, "narrow");
        HOLDS(gate.rights);
        gate.send({"2", recipient.toStdString()}, token.toStdString());
        FAILS(gate.rights);
    }

    void aRevocationCountsForLaterMessages()
    {
        Gate gate;
        gate.close();
        gate.submit({"1", "bob"}, "narrow");
        gate.enforce({"narrow", std::nullopt});
        gate.send({"1", "bob"}, "narrow");
        HOLDS(gate.rights);
        gate.send({"2", "bob"}, "narrow");
        FAILS(gate.rights);
    }

    void aValidMessageIsNotDenied()
    {
        for (const auto cause :
             {Denied::Cause::Invalid, Denied::Cause::Unauthenticated, Denied::Cause::Forbidden}) {
            Gate gate;
            gate.close();
            gate.submit({"1", "eve"}, "narrow");
            gate.rights.onOutcome(gate.cluster, {"1", "eve"}, Denied{Denied::Cause::Forbidden, {}});
            HOLDS(gate.rights);
            gate.submit({"2", "eve"});
            gate.rights.onOutcome(gate.cluster, {"2", "eve"}, Denied{cause, {}});
            FAILS(gate.rights);
        }
    }

    void theIdOfARemovedMessageIsNotAcknowledgedForAnother()
    {
        Gate gate;
        replica::Accepted accepted;
        accepted.committed = true;
        gate.send({"1", "bob"});
        gate.close();
        gate.removeByRule(Seq(2));
        gate.ids.onOutcome(gate.cluster, {"1", "bob"}, accepted);
        HOLDS(gate.ids);
        gate.submit({"1", "eve"});
        gate.ids.onOutcome(gate.cluster, {"1", "eve"}, accepted);
        FAILS(gate.ids);
    }

    void aForeseenConflictCountsWhenItsEntryIsCommitted()
    {
        for (const Term term : {Term(1), Term(2)}) {
            Gate gate;
            gate.close();
            gate.submit({"1", "eve"});
            gate.ids.onOutcome(gate.cluster, {"1", "eve"}, acceptedBy(gate.committed.last().next(), term));
            HOLDS(gate.ids);
            gate.send({"1", "bob"});
            QCOMPARE(gate.ids.violation().has_value(), term == Term(1));
        }
    }

    void theFirstWithAnIdIsNotDenied()
    {
        Gate gate;
        gate.close();
        gate.send({"1", "bob"});
        gate.submit({"1", "eve"});
        gate.ids.onOutcome(gate.cluster, {"1", "eve"}, Denied{Denied::Cause::Conflict, {}});
        HOLDS(gate.ids);
        gate.ids.onOutcome(gate.cluster, {"1", "bob"}, Denied{Denied::Cause::Conflict, {}});
        FAILS(gate.ids);
    }

    void aWipedNodeThatTakesTheClusterForOpenIsSeen()
    {
        Gate gate;
        gate.known.onStart(gate.cluster, gate.node(1));
        gate.close();
        gate.known.onStart(gate.cluster, gate.node(2));
        gate.known.onTokens(gate.cluster, gate.node(1), {{}, true, true}); // it is only cut off
        gate.known.onTokens(gate.cluster, gate.node(2), {{}, false, true});
        HOLDS(gate.known);
        gate.known.onTokens(gate.cluster, gate.node(2), {{}, true, true});
        FAILS(gate.known);
    }

    void anEntryOutOfRangeIsSeen()
    {
        Gate gate;
        messaging::Message job = letter({"1", "bob"});
        job.at = UnixTime(Duration((std::int64_t{1} << 61) - 1));
        gate.commit({job});
        HOLDS(gate.applicable);
        *job.at += 1s;
        gate.commit({job});
        FAILS(gate.applicable);
    }

    void aRulePassesOverWhatIsNotDue()
    {
        Gate gate;
        messaging::Message job = letter({"1", "bob"});
        job.at = UnixTime(11s);
        gate.commit({job, letter({"2", "bob"})});
        gate.removeByRule(Seq(3));
        HOLDS(gate.removals);
        gate.removeByRule(Seq(2));
        FAILS(gate.removals);
    }

    void aRuleRemovesWhatWasPurgedBeforeItWasDue()
    {
        Gate gate;
        messaging::Message job = letter({"1", "bob"});
        job.at = UnixTime(11s);
        gate.commit({job}, {messaging::JobChange{"bob", Seq(2), true, {}, {}, {}}});
        gate.removeByRule(Seq(2));
        HOLDS(gate.removals);
    }

    void aTakeWithoutAQueueIsSeen()
    {
        Gate gate;
        gate.commit({}, {messaging::JobChange{"bob", {}, false, {}, {}, {}}});
        gate.jobs.onTakeAnswered(gate.cluster, "bob");
        HOLDS(gate.jobs);
        gate.jobs.onTakeAnswered(gate.cluster, "eve");
        FAILS(gate.jobs);
    }
};

DSMSG_SUITE(AdmissionCheckers)
#include "tst_admission_checkers.moc"
