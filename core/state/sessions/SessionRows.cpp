// SPDX-License-Identifier: GPL-3.0-or-later
//
// A head is client, token, vouched, run, connection, expiry, delay of the will or null, offline since,
// filters, resumed. A run is ended, number, base, [position, why, ...]. The lists by link and by time name
// the client.
#include "core/state/sessions/SessionRows.h"

#include "core/messaging/MessageCodec.h"
#include "core/messaging/jobs/Jobs.h"

namespace dsmsg::messaging {

namespace {

constexpr std::array countsInOrder{&SessionCounts::sessions, &SessionCounts::connected,
                                   &SessionCounts::filters, &SessionCounts::retained,
                                   &SessionCounts::expired};

SessionHead readSessionHead(CborReader& reader)
{
    SessionHead head{std::string(reader.bytes()),
                     {std::string(reader.bytes()), reader.boolean()},
                     {reader.unsignedInteger(), reader.unsignedInteger()},
                     readDuration(reader, timeMax)};
    if (!reader.skipNull())
        head.willDelay = readDuration(reader, timeMax);
    head.offlineSince = UnixTime(readDuration(reader, timeMax));
    head.filters = reader.unsignedInteger();
    head.resumed = reader.boolean();
    return head;
}

RunReport readRun(CborReader& reader)
{
    RunReport run{reader.boolean(), reader.unsignedInteger(), Seq(reader.unsignedInteger())};
    for (std::uint64_t left = reader.array(); left > 1 && reader.ok(); left -= 2)
        run.refused.push_back({static_cast<std::uint32_t>(reader.unsignedInteger()),
                               static_cast<StepRefusal>(reader.unsignedInteger())});
    return run;
}

} // namespace

template <class Read>
auto SessionRows::decoded(std::optional<std::string_view> value, const Read& read) const
    -> std::optional<decltype(read(std::declval<CborReader&>()))>
{
    if (!value)
        return std::nullopt;
    CborReader reader(*value);
    auto result = read(reader);
    if (reader.finished())
        return result;
    rows_.damaged();
    return std::nullopt;
}

CborWriter& SessionRows::fresh()
{
    writer_.clear();
    return writer_;
}

/// The key of `name` in a list. The length comes first, so that no name's key is a prefix of another's.
std::string SessionRows::keyOf(List list, std::string_view name) const
{
    return rows_.key(0, list, name.size()).append(name);
}

std::string SessionRows::keyOf(List list, SessionLink link) const
{
    std::string key = rows_.key(0, list, link.run);
    appendNumber(key, link.connection);
    return key;
}

std::vector<std::uint64_t> SessionRows::numbersAfter(const std::string& prefix, std::size_t most) const
{
    std::vector<std::uint64_t> numbers;
    for (std::string from = prefix; numbers.size() < most;) {
        const auto row = rows_.first(from, prefix.size());
        if (!row)
            break;
        numbers.push_back(lastNumberIn(row->key));
        from = std::string(row->key) + '\0';
    }
    return numbers;
}

std::optional<SessionCounts> SessionRows::counts() const
{
    return decoded(rows_.find(rows_.key(0, Counts)), [](CborReader& reader) {
        SessionCounts counts;
        for (const auto count : countsInOrder)
            counts.*count = reader.unsignedInteger();
        return counts;
    });
}

void SessionRows::put(const SessionCounts& counts)
{
    CborWriter& writer = fresh();
    for (const auto count : countsInOrder)
        writer.unsignedInteger(counts.*count);
    rows_.put(rows_.key(0, Counts), writer.buffer());
}

std::optional<RunReport> SessionRows::run(std::uint64_t id) const
{
    return decoded(rows_.find(rows_.key(0, Runs, id)), readRun);
}

std::optional<std::uint64_t> SessionRows::runAfter(std::uint64_t id) const
{
    const auto row = rows_.first(rows_.key(0, Runs, id) + '\0', queues::QueueRows::listBytes);
    return row ? std::optional(lastNumberIn(row->key)) : std::nullopt;
}

void SessionRows::putRun(std::uint64_t id, const RunReport& run)
{
    CborWriter& writer = fresh();
    writer.boolean(run.ended);
    writer.unsignedInteger(run.number);
    writer.unsignedInteger(run.base.value);
    writer.array(2 * run.refused.size());
    for (const RefusedStep& step : run.refused) {
        writer.unsignedInteger(step.position);
        writer.unsignedInteger(static_cast<std::uint64_t>(step.why));
    }
    rows_.put(rows_.key(0, Runs, id), writer.buffer());
}

void SessionRows::eraseRun(std::uint64_t id)
{
    for (const std::uint64_t connection : superseded(id, SIZE_MAX))
        setSuperseded({id, connection}, false);
    rows_.erase(rows_.key(0, Stops, id));
    rows_.erase(rows_.key(0, Runs, id));
}

void SessionRows::putNumber(const std::string& key, std::uint64_t number)
{
    std::string value;
    appendNumber(value, number);
    rows_.put(key, value);
}

std::uint64_t SessionRows::stopOf(std::uint64_t run) const
{
    return numberIn(rows_.find(rows_.key(0, Stops, run)).value_or(""));
}

void SessionRows::putStop(std::uint64_t run, std::uint64_t batch)
{
    putNumber(rows_.key(0, Stops, run), batch);
}

void SessionRows::setSuperseded(SessionLink link, bool superseded)
{
    superseded ? rows_.put(keyOf(Superseded, link), {}) : rows_.erase(keyOf(Superseded, link));
}

std::vector<std::uint64_t> SessionRows::superseded(std::uint64_t run, std::size_t most) const
{
    return numbersAfter(rows_.key(0, Superseded, run), most);
}

std::optional<SessionHead> SessionRows::head(std::string_view client) const
{
    return decoded(rows_.find(keyOf(Heads, client)), readSessionHead);
}

std::optional<SessionHead> SessionRows::headAfter(std::string_view client) const
{
    const auto row = rows_.first(keyOf(Heads, client) + '\0', queues::QueueRows::listBytes);
    return row ? decoded(row->value, readSessionHead) : std::nullopt;
}

std::optional<SessionHead> SessionRows::listedAt(const std::optional<PagedMap::Item>& row) const
{
    auto found = row ? head(std::string(row->value)) : std::nullopt;
    if (row && !found)
        rows_.damaged();
    return found;
}

std::optional<SessionHead> SessionRows::connectedBy(SessionLink link) const
{
    return listedAt(rows_.first(keyOf(ByLink, link)));
}

std::optional<SessionHead> SessionRows::anyConnectedTo(std::uint64_t run) const
{
    return listedAt(rows_.first(rows_.key(0, ByLink, run)));
}

std::optional<SessionHead> SessionRows::firstDue() const
{
    return listedAt(rows_.first(rows_.key(0, ByTime)));
}

std::optional<SessionHead> SessionRows::dueAfter(const SessionHead& head) const
{
    return listedAt(rows_.first(listedKey(head) + '\0', queues::QueueRows::listBytes));
}

std::string SessionRows::listedKey(const SessionHead& head) const
{
    if (head.link.run != 0)
        return keyOf(ByLink, head.link);
    const auto due = std::max<std::int64_t>(head.due().time_since_epoch().count(), 0);
    return rows_.key(0, ByTime, static_cast<std::uint64_t>(due)) + head.client;
}

void SessionRows::put(const SessionHead& head)
{
    CborWriter& writer = fresh();
    writer.bytes(head.client);
    writer.bytes(head.owner.token);
    writer.boolean(head.owner.vouched);
    writer.unsignedInteger(head.link.run);
    writer.unsignedInteger(head.link.connection);
    writer.integer(head.expiry.count());
    head.willDelay ? writer.integer(head.willDelay->count()) : writer.null();
    writer.integer(head.offlineSince.time_since_epoch().count());
    writer.unsignedInteger(head.filters);
    writer.boolean(head.resumed);
    rows_.put(keyOf(Heads, head.client), writer.buffer());
    rows_.put(listedKey(head), head.client);
}

void SessionRows::unlist(const SessionHead& head)
{
    rows_.erase(listedKey(head));
}

void SessionRows::erase(const SessionHead& head)
{
    for (const std::uint32_t packetId : unreleased(head.client))
        setUnreleased(head.client, packetId, false);
    rows_.erase(keyOf(Progresses, head.client));
    rows_.erase(keyOf(Heads, head.client));
}

void SessionRows::putWill(std::string_view client, const Will& will)
{
    writeWill(fresh(), will);
    rows_.put(keyOf(Wills, client), writer_.buffer());
}

/// The key that identifies a client by its token and will. The payload counts, because wills often share a
/// topic and name their device there; but not for a retained will, whose payload may have a time in it.
std::string SessionRows::keyOf(const SessionOwner& owner, const Will& will) const
{
    return rows_.key(0, ByWill,
                     hashOf(owner.token + '\xff' + will.message.recipient +
                            (will.retain ? "" : '\xff' + will.message.payload)));
}

void SessionRows::listWill(const SessionHead& head, const Will& will)
{
    const std::string key = keyOf(head.owner, will);
    if (const auto before = listedAt(rows_.first(key));
        before && before->link.run != 0 && before->link.run != head.link.run)
        putNumber(keyOf(Successions, before->client), run(before->link.run).value_or(RunReport()).number + 1);
    rows_.put(key, head.client);
}

std::uint64_t SessionRows::succeededAt(std::string_view client) const
{
    return numberIn(rows_.find(keyOf(Successions, client)).value_or(""));
}

std::optional<Will> SessionRows::takeWill(const SessionHead& head)
{
    auto will = decoded(rows_.find(keyOf(Wills, head.client)), readWill);
    if (!will)
        return will;
    rows_.erase(keyOf(Wills, head.client));
    rows_.erase(keyOf(Successions, head.client));
    if (const std::string key = keyOf(head.owner, *will); rows_.find(key) == head.client)
        rows_.erase(key);
    return will;
}

std::optional<Subscription> SessionRows::subscription(std::string_view client, std::string_view name) const
{
    return decoded(rows_.find(keyOf(Filters, client).append(name)), readSubscription);
}

std::vector<Subscription> SessionRows::subscriptions(std::string_view client) const
{
    std::vector<Subscription> all;
    const std::string prefix = keyOf(Filters, client);
    std::string from = prefix;
    while (const auto row = rows_.first(from, prefix.size())) {
        from = std::string(row->key) + '\0';
        if (auto subscription = decoded(row->value, readSubscription))
            all.push_back(std::move(*subscription));
    }
    return all;
}

void SessionRows::put(std::string_view client, const Subscription& subscription)
{
    writeSubscription(fresh(), subscription);
    rows_.put(keyOf(Filters, client) + subscription.name, writer_.buffer());
}

void SessionRows::eraseSubscription(std::string_view client, std::string_view name)
{
    rows_.erase(keyOf(Filters, client).append(name));
}

steps::Progress SessionRows::progress(std::string_view client) const
{
    return decoded(rows_.find(keyOf(Progresses, client)), readProgress).value_or(steps::Progress());
}

void SessionRows::put(std::string_view client, const steps::Progress& progress)
{
    writeProgress(fresh(), progress);
    rows_.put(keyOf(Progresses, client), writer_.buffer());
}

std::vector<std::uint32_t> SessionRows::unreleased(std::string_view client) const
{
    const std::vector<std::uint64_t> numbers = numbersAfter(keyOf(Unreleased, client), SIZE_MAX);
    return {numbers.begin(), numbers.end()};
}

void SessionRows::setUnreleased(std::string_view client, std::uint32_t packetId, bool unreleased)
{
    std::string key = keyOf(Unreleased, client);
    appendNumber(key, packetId);
    unreleased ? rows_.put(key, {}) : rows_.erase(key);
}

std::uint64_t SessionRows::addMembers(std::string_view name, std::int64_t members)
{
    const std::string key = keyOf(Members, name);
    const std::uint64_t sum = numberIn(rows_.find(key).value_or("")) + static_cast<std::uint64_t>(members);
    sum > 0 ? putNumber(key, sum) : rows_.erase(key);
    return sum;
}

} // namespace dsmsg::messaging
