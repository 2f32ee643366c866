// SPDX-License-Identifier: GPL-3.0-or-later
//
// The steps that the day takes between its stretches of random faults.
#include "tests/support/process/Await.h"
#include "tests/torture/Mischief.h"

namespace dsmsg::torture {

namespace {

constexpr std::chrono::seconds strikeTime{2}; ///< how long a fault stays once it has had its effect

} // namespace

void Mischief::alsoKill(std::function<test::NodeProcess&(std::uint64_t)> choose)
{
    actions_.push_back({10, Harm::Restart, [this, choose = std::move(choose)] {
                            test::NodeProcess& program = choose(random_.below(1000));
                            if (!program.running())
                                find(QStringLiteral("a worker or the deliverer ended by itself"));
                            ++counts_[QStringLiteral("kill of a consumer")];
                            program.kill();
                            program.start();
                        }});
}

void Mischief::upgrade(int node, const QString& program)
{
    healAll();
    ++counts_[options_.older.isEmpty() ? QStringLiteral("restarted") : QStringLiteral("upgraded")];
    cluster_.process(node).setProgram(program);
    restart(node);
}

void Mischief::strikeLeaders()
{
    const auto ordering = [this](const char* fault) {
        return [this, fault](int node) { return order(node, QLatin1String(fault), 60); };
    };
    const auto awaitSuccessor = [this](int node) {
        return test::await([&] {
            const int leader = cluster_.leader();
            return leader >= 0 && leader != node;
        });
    };
    strikeLeader("leader killed", [&](int node) {
        takeDown(node);
        return awaitSuccessor(node);
    });
    strikeLeader("leader cut off",
                 [&](int node) { return ordering(R"("kind":"partition")")(node) && awaitSuccessor(node); });
    strikeLeader("leader a day ahead", ordering(R"("kind":"clock_offset","value":86400)"));
    strikeLeader("leader's disk full", [&](int node) {
        const bool filled = node == 0 && disk_ != nullptr ? disk_->leave(0)
                                                          : ordering(R"("kind":"disk_full","value":0)")(node);
        return filled && test::await([&] { return cluster_.saysDiskIsFull(node); });
    });
}

void Mischief::strikeLeader(const char* name, const std::function<bool(int)>& strike)
{
    const bool struck = test::await([&] {
        const int leader = cluster_.leader();
        return leader >= 0 && strike(leader);
    });
    if (struck)
        ++counts_[QLatin1String(name)];
    else
        find(QStringLiteral("this fault could not be caused: ") + QLatin1String(name));
    QThread::sleep(strikeTime.count());
    healAll();
}

void Mischief::makeWhole()
{
    healAll();
    for (const int node : cluster_.members()) {
        if (health(node).damaged || health(node).mayFail) {
            takeDown(node);
            repair(node);
        }
    }
    const bool whole = test::await(
        [this] { return awaitService() && static_cast<int>(standing().size()) == cluster_.size(); });
    if (!whole)
        find(QStringLiteral("liveness: an emptied node does not catch up"));
}

} // namespace dsmsg::torture
