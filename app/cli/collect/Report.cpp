// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/collect/Report.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>

#include "app/cli/calls/Members.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::collect {

namespace {

constexpr std::size_t eventsMax = 10'000;

void addEvent(Report& report, std::size_t node, double seconds, const QString& text)
{
    if (report.events.size() < eventsMax)
        report.events.push_back({seconds, report.nodes[node].name(), text});
    else
        report.eventsCut = true;
}

QJsonObject json(const Sample& sample)
{
    return objectWith({{"t_s", sample.seconds},
                       {"role", sample.role},
                       {"leader_id", sample.leaderId},
                       {"term", sample.term},
                       {"committed_seq", sample.committedSeq},
                       {"commit_index", sample.commitIndex},
                       {"applied_index", sample.appliedIndex},
                       {"offset_ms", sample.offsetMs},
                       {"bound_ms", sample.boundMs ? QJsonValue(*sample.boundMs) : QJsonValue()}});
}

QJsonObject json(const Route& route)
{
    if (route.body.isEmpty())
        return objectWith({{"answered", false}, {"reason", route.problem}});
    const QJsonObject object = QJsonDocument::fromJson(route.body).object();
    return objectWith(
        {{"answered", true},
         {"answer", object.isEmpty() ? QJsonValue(QString::fromUtf8(route.body)) : QJsonValue(object)}});
}

} // namespace

QString NodeReport::address() const
{
    return url.toString(QUrl::RemoveScheme).mid(2);
}

QString NodeReport::name() const
{
    return lastStatus.value("node_id"_L1).toString(address());
}

Sample sampleOf(const QJsonObject& status, double seconds)
{
    const QJsonObject consensus = objectAt(status, "consensus");
    const QJsonObject time = objectAt(status, "time_sync");
    Sample sample;
    sample.seconds = seconds;
    sample.role = textAt(consensus, "role");
    sample.leaderId = textAt(consensus, "leader_id");
    sample.term = numberAt(consensus, "current_term");
    sample.committedSeq = numberAt(status, "committed_seq");
    sample.commitIndex = numberAt(status, "commit_index");
    sample.appliedIndex = numberAt(status, "applied_index");
    sample.offsetMs = numberAt(time, "clock_offset") * 1000;
    if (const QJsonValue bound = time.value("bound"_L1); bound.isDouble())
        sample.boundMs = bound.toDouble() * 1000;
    return sample;
}

void addSample(Report& report, std::size_t at, const Sample& sample)
{
    NodeReport& node = report.nodes[at];
    if (!node.samples.empty()) {
        const Sample& before = node.samples.back();
        if (before.role != sample.role)
            addEvent(report, at, sample.seconds,
                     filled("%1, was %2; term %3", sample.role, before.role, sample.term));
        else if (before.term != sample.term)
            addEvent(report, at, sample.seconds, filled("term %1, was %2", sample.term, before.term));
        if (before.leaderId != sample.leaderId)
            addEvent(report, at, sample.seconds,
                     sample.leaderId.isEmpty() ? filled("knows no leader, had %1", before.leaderId)
                                               : filled("follows %1", sample.leaderId));
    }
    node.samples.push_back(sample);
}

void addSilence(Report& report, std::size_t at, double seconds, const QString& problem)
{
    NodeReport& node = report.nodes[at];
    if (node.problem.isEmpty() && !problem.isEmpty())
        addEvent(report, at, seconds, filled("does not answer: %1", problem));
    else if (!node.problem.isEmpty() && problem.isEmpty())
        addEvent(report, at, seconds, u"answers"_s);
    node.problem = problem;
}

std::vector<std::pair<double, double>> rates(const NodeReport& node)
{
    std::vector<std::pair<double, double>> out;
    for (std::size_t i = 1; i < node.samples.size(); ++i) {
        const Sample &now = node.samples[i], &before = node.samples[i - 1];
        const double elapsed = now.seconds - before.seconds;
        // Less than before: the node came back without its data.
        if (elapsed > 0 && now.committedSeq >= before.committedSeq)
            out.emplace_back(now.seconds, (now.committedSeq - before.committedSeq) / elapsed);
    }
    return out;
}

std::vector<std::pair<double, double>> lags(const Report& report, const NodeReport& node)
{
    std::vector<std::pair<double, double>> out;
    for (const Sample& sample : node.samples) {
        double furthest = sample.commitIndex;
        for (const NodeReport& other : report.nodes) {
            const auto later = std::ranges::upper_bound(other.samples, sample.seconds, {}, &Sample::seconds);
            if (later != other.samples.begin())
                furthest = std::max(furthest, std::prev(later)->commitIndex);
        }
        out.emplace_back(sample.seconds, furthest - sample.commitIndex);
    }
    return out;
}

QJsonObject Report::json() const
{
    QJsonArray nodesJson, eventsJson;
    for (const NodeReport& node : nodes) {
        QJsonArray samples;
        for (const Sample& sample : node.samples)
            samples.append(collect::json(sample));
        QJsonObject routes;
        for (const Route& route : node.routes)
            routes.insert(route.path, collect::json(route));
        nodesJson.append(objectWith({{"url", node.url.toString()},
                                     {"node_id", node.lastStatus.value("node_id"_L1)},
                                     {"version", node.lastStatus.value("version"_L1)},
                                     {"problem", node.problem},
                                     {"samples", samples},
                                     {"status", node.lastStatus},
                                     {"routes", routes}}));
    }
    for (const Event& event : events)
        eventsJson.append(objectWith({{"t_s", event.seconds}, {"node", event.node}, {"text", event.text}}));
    return objectWith({{"begin", begin.toUTC().toString(Qt::ISODateWithMs)},
                       {"seconds", seconds},
                       {"dsmsg", QStringLiteral(DSMSG_VERSION)},
                       {"nodes", nodesJson},
                       {"events", eventsJson},
                       {"events_cut", eventsCut}});
}

} // namespace dsmsg::collect
