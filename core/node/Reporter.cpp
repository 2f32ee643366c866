// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reports what happens in the node, as log lines, events and figures.
#include <algorithm>

#include <QLoggingCategory>

#include "core/node/ApplyWorker.h"
#include "core/node/EventWords.h"
#include "core/node/Reporter.h"

Q_LOGGING_CATEGORY(lcRaft, "dsmsg.raft")
Q_LOGGING_CATEGORY(lcTime, "dsmsg.time")

namespace dsmsg::node {

namespace {

void say(const QLoggingCategory& (*category)(), replica::Severity severity, const std::string& text)
{
    switch (severity) {
    case replica::Severity::Debug:
        qCDebug(category, "%s", text.c_str());
        break;
    case replica::Severity::Info:
        qCInfo(category, "%s", text.c_str());
        break;
    case replica::Severity::Warning:
        qCWarning(category, "%s", text.c_str());
        break;
    case replica::Severity::Critical:
        qCCritical(category, "%s", text.c_str());
        break;
    }
}

} // namespace

Reporter::Reporter(replica::Replica& replica, const net::PeerHub& hub, const NodeOptions& options,
                   ServerId self, const Clock& clock, const ApplyReport& found)
    : replica_(replica)
    , hub_(hub)
    , options_(options)
    , self_(self)
    , clock_(clock)
    , observer_({clock.wall(), clock.now(), found.state.index, found.state.delivery.last})
    , recent_(found.recent)
    , held_(found.held)
    , leaderSeen_(clock.now())
{
}

void Reporter::tell(const std::vector<raft::Event>& events)
{
    for (const raft::Event& event : events) {
        const raft::Member* member = replica_.core().configuration().find(event.peer);
        // One that joins has not heard the members' names yet.
        const std::string who = member != nullptr ? member->id : "a node not known by name yet";
        EventWords words = wordsOf(event, who);
        // A Contradiction repeats with every message of that node, so it is throttled.
        if (event.kind == raft::Event::Kind::Contradiction && !troubles_.met(words.text, clock_.now()))
            continue;
        say(lcRaft, words.severity, words.text);
        ObservedEvent observed = eventNow(words.kind, std::move(words.text));
        observed.term = event.term;
        observed.index = event.index;
        observed.peer = member != nullptr ? member->id : std::string{};
        observed.cause = event.cause;
        observer_.happened(std::move(observed), event.kind);
    }
}

ObservedEvent Reporter::eventNow(std::string_view kind, std::string text) const
{
    ObservedEvent event;
    event.clusterTime = replica_.time().clusterNow();
    event.bound = replica_.time().bound();
    event.at = clock_.now();
    event.kind = kind;
    event.term = replica_.core().term();
    event.text = std::move(text);
    return event;
}

/// Reports the faults that have begun and those that have ended.
void Reporter::faultsChanged(std::vector<ActiveFault> active)
{
    const std::vector<ActiveFault> before = std::exchange(faults_, std::move(active));
    const auto has = [](const std::vector<ActiveFault>& faults, std::uint64_t id) {
        return std::ranges::count(faults, id, &ActiveFault::id) > 0;
    };
    const auto note = [this](std::string_view kind, const ActiveFault& fault, const char* what) {
        ObservedEvent event = eventNow(kind, what + describe(fault.order) + ".");
        event.cause = "fault " + std::to_string(fault.id);
        observer_.happened(std::move(event));
    };
    for (const ActiveFault& fault : before) {
        if (!has(faults_, fault.id))
            note("fault_off", fault, "Healed: ");
    }
    for (const ActiveFault& fault : faults_) {
        if (!has(before, fault.id))
            note("fault_on", fault, "Injected: ");
    }
}

void Reporter::hears(ServerId from, const raft::Message& message)
{
    observer_.heard(from, message);
    const bool mayAcknowledge = std::holds_alternative<raft::AppendEntriesReply>(message) ||
                                std::holds_alternative<raft::InstallSnapshotReply>(message);
    acknowledges_ = mayAcknowledge ? std::optional(from) : std::nullopt;
}

void Reporter::stepped(const raft::Ready& ready)
{
    const raft::Raft& core = replica_.core();
    const Instant now = clock_.now();
    tell(ready.events);
    // Records the acknowledgement as the core took it, not as the peer stated it, and before the commit that
    // follows from it.
    const auto from = std::exchange(acknowledges_, std::nullopt);
    if (led_) {
        if (from)
            observer_.trace().held(*from, core.matchIndex(*from), now);
        observer_.trace().held(self_, core.durableIndex(), now);
    }
    observer_.trace().committed(core.commitIndex(), now);
    const bool leads = core.role() == raft::Role::Leader;
    if (leads != led_ || (leads && core.term() != ledTerm_)) {
        led_ = leads;
        ledTerm_ = core.term();
        if (leads)
            observer_.trace().leadershipBegan(ledTerm_);
        else
            observer_.trace().leadershipEnded();
    }
    if (std::exchange(membersVersion_, core.membersVersion()) != core.membersVersion() &&
        core.configuration().formed())
        observer_.membersAre(core.configuration());
}

void Reporter::noticed(const replica::Notice& notice)
{
    say(notice.about == replica::Notice::About::Time ? lcTime : lcRaft, notice.severity, notice.text);
    observer_.happened(eventNow(notice.kind, notice.text));
}

void Reporter::synced(Duration took)
{
    disk_.lastSync = took;
    observer_.synced(took);
}

void Reporter::applied(const ApplyReport& report)
{
    held_ = report.held;
    if (report.replaced) {
        recent_ = report.recent;
        return observer_.stateReplaced(report.state);
    }
    std::size_t messages = 0;
    for (const messaging::AppliedEntry& entry : report.entries)
        messages += entry.messages.size();
    observer_.applied(report.state, report.entries.size(), messages, report.took, clock_.now());
}

void Reporter::failed(const std::string& why)
{
    disk_.failure = why;
    noticed({replica::Severity::Critical, "storage_failed",
             "This node stops writing, voting and acknowledging: " + why});
}

} // namespace dsmsg::node
