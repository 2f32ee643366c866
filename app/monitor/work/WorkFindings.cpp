// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/work/WorkFindings.h"

#include <algorithm>
#include <array>

#include <QCoreApplication>

#include "qml/Ui/Format.h"

namespace dsmsg::monitor::work {

namespace {

constexpr qsizetype namedOfKindMax = 2;
constexpr qsizetype reasonLettersMax = 240;

struct FindingWords
{
    const char* kind;
    const char* icon;
    const char* text;   ///< %1 is the name
    const char* detail; ///< %1 is the count, and %2 the time
    const char* one;    ///< the summary of one finding; empty: the sentence about the nodes covers it
    const char* many;   ///< the summary of several findings; %1 is their number
    bool sums = false;  ///< the summary adds their counts up
};

// clang-format off
constexpr auto findingWords = std::to_array<FindingWords>({
    {"no_quorum", "triangle-alert", QT_TRANSLATE_NOOP("WorkFindings", "Too few nodes can store messages"), "",
     "", ""},
    {"no_leader", "triangle-alert", QT_TRANSLATE_NOOP("WorkFindings", "%1 has no leader"), "",
     "", ""},
    {"damaged_node", "hard-drive", QT_TRANSLATE_NOOP("WorkFindings", "%1 is damaged"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 damaged node"), QT_TRANSLATE_NOOP("WorkFindings", "%1 damaged nodes")},
    {"failed_storage", "hard-drive", QT_TRANSLATE_NOOP("WorkFindings", "%1 has stopped writing"), "",
     "", ""},
    {"stalled_node", "hard-drive", QT_TRANSLATE_NOOP("WorkFindings", "%1 has stopped applying entries"), "",
     "", ""},
    {"other_cluster", "unplug", QT_TRANSLATE_NOOP("WorkFindings", "%1 and its peers belong to different clusters"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 node of another cluster"), QT_TRANSLATE_NOOP("WorkFindings", "%1 nodes of other clusters")},
    {"no_redundancy", "shield-alert", QT_TRANSLATE_NOOP("WorkFindings", "The next failure stops the cluster"), "",
     "", ""},
    {"low_redundancy", "shield-alert", QT_TRANSLATE_NOOP("WorkFindings", "The cluster survives fewer failures"), "",
     "", ""},
    {"stopped_backups", "hard-drive", QT_TRANSLATE_NOOP("WorkFindings", "The backups have stopped"), "",
     "", ""},
    {"crashed_node", "power-off", QT_TRANSLATE_NOOP("WorkFindings", "%1 was killed or lost power during this period"), "",
     "", ""},
    {"stopped_node", "power", QT_TRANSLATE_NOOP("WorkFindings", "%1 was stopped"), "",
     "", ""},
    {"silent_member", "unplug", QT_TRANSLATE_NOOP("WorkFindings", "%1 is unreachable"), "",
     "", ""},
    {"removed_node", "circle-slash", QT_TRANSLATE_NOOP("WorkFindings", "%1 was removed, but is still running"), "",
     "", ""},
    {"differing_mode", "shield-alert", QT_TRANSLATE_NOOP("WorkFindings", "%1 has a different replication mode"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 node with a different mode"), QT_TRANSLATE_NOOP("WorkFindings", "%1 nodes with a different mode")},
    {"differing_quorum", "shield-alert", QT_TRANSLATE_NOOP("WorkFindings", "%1 has a different quorum"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 node with a different quorum"), QT_TRANSLATE_NOOP("WorkFindings", "%1 nodes with a different quorum")},
    {"filling_disk", "hard-drive", QT_TRANSLATE_NOOP("WorkFindings", "%1 is running out of disk space"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 disk filling up"), QT_TRANSLATE_NOOP("WorkFindings", "%1 disks filling up")},
    {"small_disk", "hard-drive", QT_TRANSLATE_NOOP("WorkFindings", "The disk of %1 is too small for the room"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 disk that is too small"), QT_TRANSLATE_NOOP("WorkFindings", "%1 disks that are too small")},
    {"full_room", "circle-slash", QT_TRANSLATE_NOOP("WorkFindings", "The room is full, and senders are refused"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "a full room"), ""},
    {"held_room", "hard-drive", QT_TRANSLATE_NOOP("WorkFindings", "Much of the room cannot be freed"),
     QT_TRANSLATE_NOOP("WorkFindings", "Share: %1 %."),
     QT_TRANSLATE_NOOP("WorkFindings", "a room that is filling up"), ""},
    {"ids_in_room", "hard-drive", QT_TRANSLATE_NOOP("WorkFindings", "The ids of removed messages fill the room"),
     QT_TRANSLATE_NOOP("WorkFindings", "Share: %1 %."),
     QT_TRANSLATE_NOOP("WorkFindings", "too many ids"), ""},
    {"full_quota", "circle-slash", QT_TRANSLATE_NOOP("WorkFindings", "The quota %1 is full, and refuses senders"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 full quota"), QT_TRANSLATE_NOOP("WorkFindings", "%1 full quotas")},
    {"near_limit", "chart-line", QT_TRANSLATE_NOOP("WorkFindings", "The limit %1 is nearly reached"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 limit that is nearly reached"), QT_TRANSLATE_NOOP("WorkFindings", "%1 limits that are nearly reached")},
    {"lost_messages", "unplug", QT_TRANSLATE_NOOP("WorkFindings", "The bridge %1 has missed messages"), QT_TRANSLATE_NOOP("WorkFindings", "Missed: %1."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 missed message"), QT_TRANSLATE_NOOP("WorkFindings", "%1 missed messages"), true},
    {"stuck_bridge", "unplug", QT_TRANSLATE_NOOP("WorkFindings", "The bridge %1 is stuck"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 stuck bridge"), QT_TRANSLATE_NOOP("WorkFindings", "%1 stuck bridges")},
    {"refusing_hook", "circle-x", QT_TRANSLATE_NOOP("WorkFindings", "The hook %1 is refusing its events"),
     QT_TRANSLATE_NOOP("WorkFindings", "%1 requests in a row."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 hook refusing events"), QT_TRANSLATE_NOOP("WorkFindings", "%1 hooks refusing events")},
    {"forgeable_hook", "lock", QT_TRANSLATE_NOOP("WorkFindings", "Others can add unsigned jobs to the hook %1"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 hook that is not exclusive"), QT_TRANSLATE_NOOP("WorkFindings", "%1 hooks that are not exclusive")},
    {"no_deliverer", "unplug", QT_TRANSLATE_NOOP("WorkFindings", "No deliverer is sending events to endpoints"),
     QT_TRANSLATE_NOOP("WorkFindings", "Waiting: %1, the oldest for %2. Start dsmsg-bridge."),
     QT_TRANSLATE_NOOP("WorkFindings", "no deliverer"), ""},
    {"disabled_endpoint", "circle-slash", QT_TRANSLATE_NOOP("WorkFindings", "The endpoint %1 is disabled"),
     QT_TRANSLATE_NOOP("WorkFindings", "Waiting: %1."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 disabled endpoint"), QT_TRANSLATE_NOOP("WorkFindings", "%1 disabled endpoints")},
    {"failing_endpoint", "cloud-off", QT_TRANSLATE_NOOP("WorkFindings", "The endpoint %1 is failing"),
     QT_TRANSLATE_NOOP("WorkFindings", "%1 attempts in a row."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 failing endpoint"), QT_TRANSLATE_NOOP("WorkFindings", "%1 failing endpoints")},
    {"failed_events", "skull", QT_TRANSLATE_NOOP("WorkFindings", "The endpoint %1 has dead events"),
     QT_TRANSLATE_NOOP("WorkFindings", "Failed: %1. They are not sent again until they are replayed."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 failed event"), QT_TRANSLATE_NOOP("WorkFindings", "%1 failed events"), true},
    {"lost_events", "cloud-off", QT_TRANSLATE_NOOP("WorkFindings", "The endpoint %1 has lost events"),
     QT_TRANSLATE_NOOP("WorkFindings", "Lost: %1. Resume or remove the endpoint."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 lost event"), QT_TRANSLATE_NOOP("WorkFindings", "%1 lost events"), true},
    {"dead_jobs", "skull", QT_TRANSLATE_NOOP("WorkFindings", "Dead jobs in %1"),
     QT_TRANSLATE_NOOP("WorkFindings", "Dead: %1. They do not run again until they are revived."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 dead job"), QT_TRANSLATE_NOOP("WorkFindings", "%1 dead jobs"), true},
    {"held_jobs", "circle-pause", QT_TRANSLATE_NOOP("WorkFindings", "Held jobs in %1"),
     QT_TRANSLATE_NOOP("WorkFindings", "Held: %1. They wait for a job that has not succeeded."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 held job"), QT_TRANSLATE_NOOP("WorkFindings", "%1 held jobs"), true},
    {"failing_jobs", "repeat", QT_TRANSLATE_NOOP("WorkFindings", "The jobs of %1 are failing"),
     QT_TRANSLATE_NOOP("WorkFindings", "At least %1 attempts have failed."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 queue with failing jobs"), QT_TRANSLATE_NOOP("WorkFindings", "%1 queues with failing jobs")},
    {"no_worker", "users", QT_TRANSLATE_NOOP("WorkFindings", "%1 has no workers"),
     QT_TRANSLATE_NOOP("WorkFindings", "Waiting: %1. The oldest is %2 old."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 queue without workers"), QT_TRANSLATE_NOOP("WorkFindings", "%1 queues without workers")},
    {"growing_backlog", "chart-line", QT_TRANSLATE_NOOP("WorkFindings", "The backlog of %1 is growing"),
     QT_TRANSLATE_NOOP("WorkFindings", "It grows by %1 jobs per minute."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 growing backlog"), QT_TRANSLATE_NOOP("WorkFindings", "%1 growing backlogs")},
    {"old_jobs", "hourglass", QT_TRANSLATE_NOOP("WorkFindings", "Jobs are waiting a long time in %1"),
     QT_TRANSLATE_NOOP("WorkFindings", "Waiting: %1. The oldest is %2 old."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 queue with old jobs"), QT_TRANSLATE_NOOP("WorkFindings", "%1 queues with old jobs")},
    {"late_schedules", "hourglass", QT_TRANSLATE_NOOP("WorkFindings", "Schedules of %1 are late"),
     QT_TRANSLATE_NOOP("WorkFindings", "Late schedules: %1."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 queue with late schedules"), QT_TRANSLATE_NOOP("WorkFindings", "%1 queues with late schedules")},
    {"withheld_jobs", "lock", QT_TRANSLATE_NOOP("WorkFindings", "%1 cancels messages of devices"),
     QT_TRANSLATE_NOOP("WorkFindings", "Cancelled: %1. Their MQTT user needs a right that names the topic."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 queue that cancels messages of devices"), QT_TRANSLATE_NOOP("WorkFindings", "%1 queues that cancel messages of devices")},
    {"refused_devices", "lock", QT_TRANSLATE_NOOP("WorkFindings", "Devices are refused repeatedly"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 refused device"), QT_TRANSLATE_NOOP("WorkFindings", "%1 refused devices"), true},
    {"denied_devices", "circle-slash", QT_TRANSLATE_NOOP("WorkFindings", "Messages or subscriptions of devices are refused"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 device with refused requests"), QT_TRANSLATE_NOOP("WorkFindings", "%1 devices with refused requests"), true},
    {"rejected_messages", "circle-slash", QT_TRANSLATE_NOOP("WorkFindings", "Messages of devices are too large or invalid"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 device with rejected messages"), QT_TRANSLATE_NOOP("WorkFindings", "%1 devices with rejected messages"), true},
    {"withheld_messages", "lock", QT_TRANSLATE_NOOP("WorkFindings", "Devices do not get the messages of programs"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 device with withheld messages"), QT_TRANSLATE_NOOP("WorkFindings", "%1 devices with withheld messages"), true},
    {"far_reaching_users", "lock", QT_TRANSLATE_NOOP("WorkFindings", "Devices can read or forge jobs and events"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 MQTT user with too much access"), QT_TRANSLATE_NOOP("WorkFindings", "%1 MQTT users with too much access"), true},
    {"reconnecting_devices", "wifi-off", QT_TRANSLATE_NOOP("WorkFindings", "Devices keep reconnecting"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 reconnecting device"), QT_TRANSLATE_NOOP("WorkFindings", "%1 reconnecting devices"), true},
    {"devices_behind", "hourglass", QT_TRANSLATE_NOOP("WorkFindings", "Devices have missed removed messages"), "",
     QT_TRANSLATE_NOOP("WorkFindings", "1 device with missed messages"), QT_TRANSLATE_NOOP("WorkFindings", "%1 devices with missed messages"), true},
    {"inbox_behind", "inbox", QT_TRANSLATE_NOOP("WorkFindings", "The inbox %1 is far behind"),
     QT_TRANSLATE_NOOP("WorkFindings", "%1 messages are unread, the first for %2."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 inbox far behind"), QT_TRANSLATE_NOOP("WorkFindings", "%1 inboxes far behind")},
    {"set_aside", "circle-slash", QT_TRANSLATE_NOOP("WorkFindings", "The bridge %1 has set messages aside"),
     QT_TRANSLATE_NOOP("WorkFindings", "Refused: %1."),
     QT_TRANSLATE_NOOP("WorkFindings", "1 message set aside"), QT_TRANSLATE_NOOP("WorkFindings", "%1 messages set aside"), true},
    {"paused", "circle-pause", QT_TRANSLATE_NOOP("WorkFindings", "%1 is paused"), QT_TRANSLATE_NOOP("WorkFindings", "Waiting: %1."),
     "", ""},
});
// clang-format on

QString inLanguage(const char* text)
{
    return QCoreApplication::translate("WorkFindings", text);
}

/// Links the concern to the page or drawer of its cause. A finding without a name links to the list.
void leadToCause(Concern& concern, const Finding& finding)
{
    const auto lead = [&](const char* place, const char* argument, const QString& value) {
        concern.place = QLatin1String(place);
        if (!value.isEmpty())
            concern.arguments.insert(QLatin1String(argument), value);
    };
    const QLatin1String endpointPrefix("$endpoint/");
    if (finding.kind.endsWith(u"_room") || finding.kind == u"small_disk" ||
        finding.kind == u"stopped_backups") {
        lead("storage", "", {});
    } else if (finding.subject == u"node" || finding.subject == u"cluster") {
        lead("cluster", "", {});
    } else if (finding.subject == u"limit") {
        return;
    } else if (finding.subject == u"bridge") {
        lead(finding.name.isEmpty() ? "" : "bridge", "name", finding.name);
    } else if (finding.subject == u"hook") {
        lead("webhooks", "hook", finding.name);
    } else if (finding.subject == u"endpoint") {
        lead("webhooks", "endpoint", finding.name);
    } else if (finding.kind == u"far_reaching_users") {
        lead("topics", "show", QStringLiteral("users"));
    } else if (finding.subject == u"device") {
        lead("topics", "show", QStringLiteral("devices"));
        lead("topics", "device", finding.name);
    } else if (finding.subject == u"inbox") {
        finding.name.isEmpty() ? lead("queues", "show", QStringLiteral("inboxes"))
                               : lead("queues", "inbox", finding.name);
    } else if (finding.name.startsWith(endpointPrefix)) {
        lead("webhooks", "endpoint", finding.name.mid(endpointPrefix.size()));
    } else if (finding.name.isEmpty()) {
        lead("queues", "show",
             QLatin1String(finding.kind == u"dead_jobs"   ? "dead"
                           : finding.kind == u"no_worker" ? "idle"
                                                          : "worst"));
    } else {
        lead("queues", "queue", finding.name);
        lead("queues", "state",
             QLatin1String(finding.kind == u"dead_jobs"       ? "dead"
                           : finding.kind == u"held_jobs"     ? "blocked"
                           : finding.kind == u"withheld_jobs" ? "cancelled"
                           : finding.kind == u"failing_jobs"
                               ? (finding.reason.isEmpty() ? "delayed" : "failed")
                               : ""));
    }
}

/// Puts a finding into words. `words` is null for a kind of a later version: the node's own text is shown.
Concern concernOf(const Finding& finding, const FindingWords* words)
{
    Concern concern{.kind = finding.kind,
                    .iconName = QLatin1String(words != nullptr ? words->icon : "triangle-alert"),
                    .severity = finding.severity == u"critical" ? VerdictSeverity::Critical
                                : finding.severity == u"note"   ? VerdictSeverity::Neutral
                                                                : VerdictSeverity::Warning,
                    .text = quoted(finding.text, reasonLettersMax)};
    QStringList details;
    if (words != nullptr) {
        concern.text = inLanguage(words->text).replace(QLatin1String("%1"), quoted(finding.name));
        details.append(inLanguage(words->detail)
                           .replace(QLatin1String("%1"), ui::Format::count(finding.count))
                           .replace(QLatin1String("%2"), ui::Format::seconds(finding.seconds)));
    }
    if (finding.subject == u"device" && !finding.name.isEmpty())
        details.append(quoted(finding.name) + u':');
    if (!finding.reason.isEmpty())
        details.append(
            quoted(finding.reason.first(1).toUpper() + finding.reason.sliced(1), reasonLettersMax));
    concern.isAboutCluster = finding.isAboutCluster();
    concern.detail = details.join(u' ').trimmed();
    leadToCause(concern, finding);
    return concern;
}

QList<Concern> wordsOfKind(QList<Finding> findings)
{
    std::ranges::stable_sort(findings, std::greater(), &Finding::count);
    const auto row = std::ranges::find_if(findingWords, [&](const FindingWords& one) {
        return findings.first().kind == QLatin1String(one.kind);
    });
    const FindingWords* words = row != findingWords.end() ? &*row : nullptr;
    double sum = 0;
    double omitted = 0;
    QList<Concern> concerns;
    for (const Finding& finding : std::as_const(findings)) {
        sum += finding.count;
        omitted += finding.omitted;
        if (concerns.size() < namedOfKindMax)
            concerns.append(concernOf(finding, words));
    }
    const double all = double(findings.size()) + omitted;
    if (all > namedOfKindMax) {
        Finding rest = findings.first();
        rest.name.clear();
        Concern& more = concerns.emplace_back(concernOf(rest, words));
        more.text = QCoreApplication::translate("WorkFindings", "%1 more of this kind")
                        .arg(ui::Format::count(all - namedOfKindMax));
        more.detail.clear();
    }
    Concern& first = concerns.first();
    if (first.severity == VerdictSeverity::Neutral || (words != nullptr && *words->one == '\0'))
        return concerns;
    first.summary = words != nullptr
                        ? counted(words->sums ? sum : all, inLanguage(words->one), inLanguage(words->many))
                        : first.text;
    if (words != nullptr && words->sums && omitted > 0)
        first.summary = QCoreApplication::translate("WorkFindings", "more than %1").arg(first.summary);
    return concerns;
}

} // namespace

QList<Concern> wordsOf(const QList<Finding>& findings)
{
    QList<Concern> concerns;
    QList<Finding> rest = findings;
    while (!rest.isEmpty()) {
        const QString kind = rest.first().kind;
        QList<Finding> ofKind = rest;
        ofKind.removeIf([&](const Finding& one) { return one.kind != kind; });
        rest.removeIf([&](const Finding& one) { return one.kind == kind; });
        concerns += wordsOfKind(ofKind);
    }
    return concerns;
}

} // namespace dsmsg::monitor::work
