// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/topics/DeviceRows.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>

#include "app/monitor/queues/PolledRows.h"

namespace dsmsg::monitor {

namespace {

constexpr Milliseconds devicesRestMin{2000};
constexpr Milliseconds devicesRestMax{30'000};
constexpr int devicesRestPerReading = 5;

QVariantMap deviceEntry(const DevicePtr& device)
{
    return {{QStringLiteral("state"), device->state},
            {QStringLiteral("id"), device->id},
            {QStringLiteral("node"), device->node},
            {QStringLiteral("user"), device->user},
            {QStringLiteral("address"), device->address},
            {QStringLiteral("protocol"), device->protocol},
            {QStringLiteral("subscriptions"), device->subscriptions},
            {QStringLiteral("filters"), device->filters},
            {QStringLiteral("backlog"), device->backlog},
            {QStringLiteral("backlogComplete"), device->backlogComplete},
            {QStringLiteral("awaySince"), device->awaySince},
            {QStringLiteral("expires"), device->expires},
            {QStringLiteral("incidents"), QVariantList(device->incidents.begin(), device->incidents.end())},
            {QStringLiteral("closedReason"), device->closedReason},
            {QStringLiteral("closedAt"), device->closedAt}};
}

} // namespace

DeviceRows::DeviceRows(QObject* parent)
    : FollowedRows(parent)
    , rows_(*this, {{"entry", deviceEntry}})
{
    connect(this, &DeviceRows::selectionChanged, this, [this] {
        show();
        if (cut_)
            resume();
    });
}

QVariantMap DeviceRows::entryOf(const QString& id) const
{
    const auto found = std::ranges::find_if(
        all_, [&id](const DevicePtr& device) { return device->id == id && device->state != u"other"; });
    return found == all_.end() ? QVariantMap() : deviceEntry(*found);
}

void DeviceRows::forget()
{
    all_.clear();
    silentNodes_.clear();
    cut_ = false;
    oldNodes_ = false;
    show();
}

void DeviceRows::begin()
{
    const auto reading = std::make_shared<Reading>();
    reading->time.start();
    const bool narrows = cut_ && !search_.isEmpty();
    reading->sources.push_back({List::Sessions, target(), {}});
    if (narrows)
        reading->sources.push_back({List::Sessions, target(), {}, client::andParameter("id", search_)});
    for (const NodeState* node : cluster()->nodes()->nodes()) {
        if (!node->answers()) {
            reading->silentNodes.append(node->name());
            continue;
        }
        reading->sources.push_back({List::Clients, node->url(), node->name()});
        reading->sources.push_back({List::Incidents, node->url(), node->name()});
        if (narrows)
            reading->sources.push_back(
                {List::Clients, node->url(), node->name(), client::andParameter("search", search_)});
    }
    readNext(reading);
}

client::Call::Request DeviceRows::requestOf(const Source& source)
{
    const QString query =
        QStringLiteral("limit=1000") + source.narrowed +
        client::andParameter(source.list == List::Incidents ? "offset" : "after", source.next);
    return source.list == List::Sessions  ? client::Route("listSessions").request({}, query)
           : source.list == List::Clients ? client::Route("listClients").request({}, query)
                                          : client::Route("listClosedClients").request({}, query);
}

DeviceRows::Page DeviceRows::readPage(const client::HttpReply& reply, const Source& source, Devices& devices)
{
    if (reply.status == 404)
        return {{}, 0, {}, true};
    if (reply.status != 200)
        return {{}, 0, ApiCall::errorOf(reply)};
    const QJsonObject answer = QJsonDocument::fromJson(reply.body).object();
    const QJsonArray entries = answer[source.list == List::Sessions ? u"sessions" : u"clients"].toArray();
    for (const QJsonValue entry : entries) {
        if (source.list == List::Sessions)
            devices.addSession(entry.toObject());
        else if (source.list == List::Incidents)
            devices.addIncident(source.node, entry.toObject());
        else if (source.narrowed.isEmpty() || entry[u"client_id"].isString())
            devices.addClient(source.node, entry.toObject());
    }
    Page page{answer[u"next"].toString(), source.entries + int(entries.size()), {}};
    if (source.list == List::Incidents && !entries.isEmpty() && page.entries < answer[u"matching"].toInt())
        page.next = QString::number(page.entries);
    return page;
}

void DeviceRows::readNext(const std::shared_ptr<Reading>& reading)
{
    if (reading->sources.empty())
        return finish(reading);
    const Source asked = reading->sources.front();
    const auto read = [reading, asked](const client::HttpReply& reply) {
        return readPage(reply, asked, reading->devices);
    };
    ask<Page>(asked.url, requestOf(asked), read, [this, reading](const Page& page) {
        Source& source = reading->sources.front();
        if (!page.error.isEmpty() && source.list == List::Sessions) {
            setError(page.error);
            return later(devicesRestMin, [this] { begin(); });
        }
        if (!page.error.isEmpty() && !reading->silentNodes.contains(source.node))
            reading->silentNodes.append(source.node);
        reading->oldNodes = reading->oldNodes || page.isMissing;
        source.next = page.next;
        source.entries = page.entries;
        const bool isCut = !page.next.isEmpty() && page.entries >= entriesMax;
        reading->cut = reading->cut || isCut;
        if (page.next.isEmpty() || isCut)
            reading->sources.pop_front();
        readNext(reading);
    });
}

void DeviceRows::finish(const std::shared_ptr<Reading>& reading)
{
    compute<std::vector<DevicePtr>>(
        [reading] { return reading->devices.take(); },
        [this, reading](std::vector<DevicePtr> all) {
            all_.swap(all);
            cut_ = reading->cut;
            oldNodes_ = reading->oldNodes;
            silentNodes_ = reading->silentNodes.join(QStringLiteral(", "));
            show();
            setError({});
            setKnown(true);
            // Freeing thousands of devices takes longer than a frame.
            QThreadPool::globalInstance()->start([old = std::move(all)]() mutable { old.clear(); });
            const Milliseconds rest(devicesRestPerReading * reading->time.elapsed());
            later(std::clamp(rest, devicesRestMin, devicesRestMax), [this] { begin(); });
        });
}

void DeviceRows::show()
{
    const QString part = search_.trimmed().toLower();
    QMap<QString, int> counts;
    std::vector<DevicePtr> wanted;
    for (const DevicePtr& device : all_) {
        if (!device->searched.contains(part))
            continue;
        ++counts[device->state];
        if (only_.isEmpty() ? device->state != u"other" : device->state == only_)
            wanted.push_back(device);
    }
    counts_.clear();
    for (auto count = counts.cbegin(); count != counts.cend(); ++count)
        counts_.insert(count.key(), count.value());
    overwrite(rows_, wanted);
    Q_EMIT stateChanged();
}

} // namespace dsmsg::monitor
