// SPDX-License-Identifier: GPL-3.0-or-later
//
// A queue has two lists: its jobs by seq, and its marks, 64 seqs in a row. DoneTimes adds two more,
// JobOutcomes.cpp and JobEnds.cpp one each, and QueueTraits::listsAttempts one of the last attempts.
#include "core/queues/state/JobLedger.h"

#include <algorithm>
#include <bit>

namespace dsmsg::queues {

namespace {

constexpr char recordList = 'j';
constexpr char markList = 'm';
constexpr char attemptList = 'a';
constexpr std::uint64_t marksPerRow = 64;

} // namespace

Result<void> JobLedger::load(const std::vector<messaging::StatePart>& parts)
{
    heads_.clear();
    filtered_ = {};
    queuesByFilter_.clear();
    fanOut_.reset();
    filterChanges_ = 0;
    changed_.clear();
    tallies_.reset();
    if (auto old = legacy_.load(parts); !old)
        return old;
    for (const auto& [name, queue] : legacy_.all())
        follow(heads_.try_emplace(name, QueueHead{name}).first->second);
    auto loaded = rows_.load([this](std::uint64_t number, std::string_view head) {
        CborReader reader(head);
        if (reader.skipNull()) // the rows belong to the PurgeTable
            return reader.finished();
        const QueueHead queue = readQueueHead(reader, number);
        const auto [place, isNew] = heads_.try_emplace(queue.name, queue);
        listFilters(place->second);
        return reader.finished() && isNew;
    });
    histories_.load();
    purges_.load();
    return loaded;
}

/// Copies the state of a legacy queue from LegacyQueues into its head.
void JobLedger::follow(QueueHead& queue) const
{
    const LegacyQueue& legacy = *legacy_.find(queue.name);
    queue.rule = legacy.rule;
    queue.through = queue.reach = legacy.through;
    queue.leases = legacy.leases;
}

const QueueHead* JobLedger::find(std::string_view queue) const
{
    const auto found = heads_.find(queue);
    return found == heads_.end() ? nullptr : &found->second;
}

const LegacyQueue* JobLedger::withLines(const QueueHead& queue) const
{
    const LegacyQueue* legacy = queue.number == 0 ? legacy_.find(queue.name) : nullptr;
    return legacy != nullptr && !legacy->lines.empty() ? legacy : nullptr;
}

std::optional<Job> JobLedger::decode(Seq seq, std::string_view value) const
{
    CborReader reader(value);
    Job job = messaging::readJob(reader, seq);
    if (reader.finished() && job.seq == seq)
        return job;
    rows_.damaged();
    return std::nullopt;
}

std::optional<Job> JobLedger::job(const QueueHead& queue, Seq seq) const
{
    if (queue.number == 0) {
        const Job* job = legacy_.find(queue.name)->find(seq);
        return job != nullptr ? std::optional(*job) : std::nullopt;
    }
    const auto value =
        seq <= queue.reach ? rows_.find(rows_.key(queue.number, recordList, seq.value)) : std::nullopt;
    return value ? decode(seq, *value) : std::nullopt;
}

std::optional<Job> JobLedger::jobAfter(const QueueHead& queue, Seq after) const
{
    if (queue.number == 0) {
        const std::map<Seq, Job>& jobs = legacy_.find(queue.name)->jobs;
        const auto next = jobs.upper_bound(after);
        return next != jobs.end() ? std::optional(next->second) : std::nullopt;
    }
    const auto row = rows_.first(rows_.key(queue.number, recordList, after.value + 1), QueueRows::listBytes);
    return row ? decode(Seq(messaging::lastNumberIn(row->key)), row->value) : std::nullopt;
}

std::uint64_t JobLedger::marks(const QueueHead& queue, Seq seq) const
{
    return messaging::numberIn(
        rows_.find(rows_.key(queue.number, markList, seq.value / marksPerRow)).value_or(""));
}

bool JobLedger::isOpen(const QueueHead& queue, Seq seq, const std::optional<Job>& record, Seq through) const
{
    if (record)
        return record->state != JobState::Cancelled;
    return seq > queue.reach || (seq > through && (marks(queue, seq) >> (seq.value % marksPerRow) & 1U) == 0);
}

bool JobLedger::isOpen(const QueueHead& queue, Seq seq, std::string_view key) const
{
    return queue.number == 0 ? legacy_.isOpen(queue.name, seq, key)
                             : isOpen(queue, seq, job(queue, seq), queue.through);
}

/// Beyond the position, the marks list the done jobs.
Seq JobLedger::nextMaybeDone(const QueueHead& queue, Seq from, bool backwards) const
{
    const std::string list = rows_.key(queue.number, markList);
    for (Seq seq = backwards ? from.previous() : from.next(); seq <= queue.reach;) {
        if (seq <= queue.through || queue.number == 0)
            return seq;
        const Seq stretch(seq.value / marksPerRow);
        const auto bit = static_cast<int>(seq.value % marksPerRow);
        const std::uint64_t bits = marks(queue, seq);
        if (const std::uint64_t ahead = backwards ? bits << (63 - bit) : bits >> bit; ahead != 0)
            return backwards ? std::max(Seq(seq.value - unsigned(std::countl_zero(ahead))), queue.through)
                             : seq + unsigned(std::countr_zero(ahead));
        if (backwards) {
            const auto before = stretch ? rows_.seqBefore(list, stretch) : std::nullopt;
            seq = std::max(before ? Seq((before->value + 1) * marksPerRow - 1) : Seq(), queue.through);
        } else if (const auto after = rows_.seqAfter(list, stretch)) {
            seq = Seq(after->value * marksPerRow);
        } else {
            break;
        }
    }
    return {};
}

Seq JobLedger::nextMaybeCancelled(const QueueHead& queue, Seq from, bool backwards, std::size_t& budget) const
{
    if (queue.number == 0)
        return backwards ? from.previous() : from.next();
    const std::string list = rows_.key(queue.number, recordList);
    while (const auto seq = backwards ? rows_.seqBefore(list, from) : rows_.seqAfter(list, from)) {
        if (budget == 0 || messaging::settledStatusOf(job(queue, *seq)) == JobStatus::Cancelled)
            return *seq;
        --budget;
        from = *seq;
    }
    return {};
}

bool JobLedger::takes(std::string_view queue, std::string_view recipient) const
{
    const QueueHead* head = find(queue);
    return head != nullptr && head->rule.filter ? head->rule.firstMatch(recipient).has_value()
                                                : queue == recipient;
}

QueueHead* JobLedger::open(const std::string& name, bool paged)
{
    const bool isNew = !heads_.contains(name);
    if (isNew && heads_.size() >= messaging::queuesMax)
        return nullptr;
    QueueHead& queue = heads_.try_emplace(name, QueueHead{name}).first->second;
    headChanges_ += isNew ? 1U : 0U;
    if (isNew)
        queue.through = queue.reach = purges_.position(name);
    if (isNew && !paged)
        legacy_.set({name, queue.rule});
    if (paged && queue.number == 0 && withLines(queue) == nullptr)
        moveIntoRows(queue);
    if (queue.number != 0)
        touch(queue);
    return &queue;
}

void JobLedger::touch(QueueHead& queue)
{
    changed_.insert(queue.name);
    if (!rules_.keepsHistories || queue.historiesAfter)
        return;
    queue.historiesAfter = queue.reach;
    queue.beganAfter = queue.rule.filter ? queue.through : Seq(); // release 1.0 has not noted it
}

void JobLedger::countExpiry(QueueHead& queue)
{
    ++queue.totals.expired;
    if (queue.traits().warnsOfExpiry)
        expiredIn_ = queue.name;
}

void JobLedger::moveIntoRows(QueueHead& queue)
{
    queue.number = rows_.open();
    if (const LegacyQueue* legacy = legacy_.find(queue.name)) {
        for (const auto& [seq, job] : legacy->jobs) {
            put(queue, job);
            queue.reach = std::max(queue.reach, seq);
        }
        legacy_.set({queue.name, std::nullopt});
    }
}

void JobLedger::listFilters(QueueHead& queue)
{
    for (std::size_t place = 0; const messaging::TopicFilter& filter : queue.rule.allFilters()) {
        filtered_.insert(filter, {&queue, place++});
        ++queuesByFilter_[filter.text()];
        ++filterChanges_;
    }
}

void JobLedger::unlistFilters(QueueHead& queue)
{
    for (std::size_t place = 0; const messaging::TopicFilter& filter : queue.rule.allFilters()) {
        filtered_.erase(filter, {&queue, place++});
        if (--queuesByFilter_[filter.text()] == 0)
            queuesByFilter_.erase(filter.text());
        ++filterChanges_;
    }
}

const std::shared_ptr<const messaging::FanOut>& JobLedger::fanOut() const
{
    constexpr std::uint64_t filtersPerChange = 64; // so that making many queues takes no quadratic time
    if (filterChanges_ <= queuesByFilter_.size() / filtersPerChange)
        return fanOut_;
    auto made = queuesByFilter_.empty() ? nullptr : std::make_shared<messaging::FanOut>();
    for (const auto& [text, queues] : queuesByFilter_) {
        if (const auto filter = messaging::TopicFilter::parse(text, messaging::topicBytesMax))
            made->add(*filter, queues);
    }
    filterChanges_ = 0;
    return fanOut_ = std::move(made);
}

void JobLedger::setRule(QueueHead& queue, const QueueRule& rule)
{
    ++headChanges_;
    queue.keepChanges += queue.rule.keepDone != rule.keepDone ? 1U : 0U;
    queue.health.throttledUntil = {};
    if (rule.startsAfresh(queue.rule))
        queue.health.clearFailures();
    unlistFilters(queue);
    queue.rule = rule;
    listFilters(queue);
    if (queue.number == 0)
        legacy_.set({queue.name, rule});
}

void JobLedger::forget(const std::string& queue)
{
    const auto found = heads_.find(queue);
    if (found == heads_.end())
        return;
    if (found->second.number == 0)
        legacy_.set({queue, std::nullopt});
    else
        rows_.drop(found->second.number);
    tallies_.forget(queue);
    purges_.keepOnlyOwn(queue);
    unlistFilters(found->second);
    changed_.erase(queue);
    heads_.erase(found);
    ++headChanges_;
}

std::vector<Seq> JobLedger::change(QueueHead& queue, const JobChange& change, UnixTime stamp)
{
    if (queue.number == 0) {
        legacy_.change(change);
        follow(queue);
        return {};
    }
    if (change.anew)
        beginAnew(queue, change);
    else if (rules_.keepsHistories && queue.rule.filter && change.jobs.empty() && change.settled.empty() &&
             change.dropped.empty() && !(queue.traits().keepsJobsOnNewFilter && queue.reach))
        queue.beganAfter =
            std::max(queue.beganAfter, change.through); // a new filter skips the stored messages
    std::vector<Seq> voided = changeRows(queue, change, stamp);
    queue.reach = std::max(queue.reach, queue.through);
    dropPassedMarks(queue);
    return voided;
}

bool JobLedger::reopen(QueueHead& queue, Seq seq)
{
    const auto record = job(queue, seq);
    if (queue.number == 0 || isOpen(queue, seq, record, queue.through))
        return false;
    const std::string name = options_.jobNameOf(seq);
    listSettled(queue, seq, messaging::settledStatusOf(record), name, false);
    if (record && record->failed && name == queue.failing.name) // the next failure brings it back
        queue.failing = {};
    put(queue, {.seq = seq, .note = {}});
    doneTimes_.erase(queue.number, seq);
    histories_.reopened(queue.name, seq);
    noteRerun(queue, seq);
    return true;
}

void JobLedger::beginAnew(QueueHead& queue, const JobChange& change)
{
    std::vector<Job> replaced; // jobs that were sent and replaced since the leader decided
    for (auto job = jobAfter(queue, change.through); job; job = jobAfter(queue, job->seq)) {
        if (job->state == JobState::Cancelled)
            replaced.push_back(*job);
    }
    if (rules_.keepsPurges)
        purges_.add({std::max(queue.through, change.through), 0, queue, takesOwnName(queue)});
    else
        rows_.drop(queue.number);
    queue.number = rows_.open();
    for (const Job& job : replaced)
        put(queue, job);
    if (queue.historiesAfter)
        queue.historiesAfter = std::max(*queue.historiesAfter, change.through);
    queue.failing = {};
    JobTotals& totals = queue.totals;
    totals.dropped = std::max(totals.dropped + totals.done, change.sent + replaced.size()) - totals.done;
}

std::vector<Seq> JobLedger::changeRows(QueueHead& queue, const JobChange& change, UnixTime stamp)
{
    const Seq before = std::exchange(queue.through, std::max(queue.through, change.through));
    const auto noteDone = [&](Seq seq, Duration keptAtLeast) {
        if (const auto kept = queue.rule.keepDone)
            doneTimes_.note(queue.number, {stamp + std::max(keptAtLeast - *kept, Duration::zero()), seq});
    };
    std::set<Seq> timed;
    for (const JobNote& note : change.notes) {
        const auto record = job(queue, note.seq);
        if (!isOpen(queue, note.seq, record, before))
            continue;
        addToHistory(queue, note);
        if (const auto& attempt = note.attempt;
            attempt && record && attempt->hasRun() && timed.insert(note.seq).second)
            noteTimes(queue, *record, attempt->began, attempt->ended);
    }
    for (const std::vector<Seq>* seqs : {&change.settled, &change.dropped}) {
        for (const Seq seq : *seqs) {
            const auto record = job(queue, seq);
            if (!isOpen(queue, seq, record, before))
                continue;
            settle(queue, seq, record.has_value());
            noteDone(seq, {});
            if (seqs == &change.dropped) {
                ++queue.totals.dropped;
                if (rules_.keepsPurges)
                    notePurged(queue, seq);
                continue;
            }
            if (record && !timed.contains(seq))
                noteTimes(queue, *record, record->at, stamp);
            noteTransition(queue, seq, record, nullptr, stamp);
        }
    }
    std::vector<Seq> voided;
    for (const Job& next : change.jobs) {
        if (next.lease > queue.leases) {
            queue.leases = next.lease;
            if (next.state == JobState::Leased)
                queue.rule.rate == 0 ? queue.starts.clear()
                                     : noteStart(queue.starts, queue.rule.ratePeriod, next.at);
        }
        if (const auto record = job(queue, next.seq); isOpen(queue, next.seq, record, before)) {
            noteTransition(queue, next.seq, record, &next, stamp);
            if (next.attempts == 0 && record &&
                record->state != JobState::Leased) // a replayed job ends the throttling
                queue.health.throttledUntil = {};
            put(queue, next);
            if (next.state == JobState::Cancelled)
                noteDone(next.seq, next.failed ? messaging::failedJobTime : Duration::zero());
            if (next.expired)
                countExpiry(queue);
            queue.reach = std::max(queue.reach, next.seq);
        } else if (next.state == JobState::Leased) {
            voided.push_back(next.seq);
        }
    }
    return voided;
}

void JobLedger::addToHistory(QueueHead& queue, const JobNote& note)
{
    histories_.add(queue.name, note);
    if (!note.attempt || !queue.traits().listsAttempts)
        return;
    queue.health.note(*note.attempt);
    std::string row;
    messaging::appendNumber(row, note.seq.value);
    messaging::appendNumber(row, static_cast<std::uint64_t>(note.attempt->ended.time_since_epoch().count()));
    rows_.put(rows_.key(queue.number, attemptList, queue.health.attempts % messaging::listedAttemptsMax),
              row);
}

std::optional<std::pair<Seq, UnixTime>> JobLedger::listedAttempt(const QueueHead& queue,
                                                                 std::uint64_t number) const
{
    const auto row =
        number > 0 && queue.health.attempts - number < messaging::listedAttemptsMax
            ? rows_.find(rows_.key(queue.number, attemptList, number % messaging::listedAttemptsMax))
            : std::nullopt;
    if (!row)
        return std::nullopt;
    return std::pair(Seq(messaging::numberIn(row->substr(0, sizeof number))),
                     UnixTime(Duration(messaging::lastNumberIn(*row))));
}

void JobLedger::put(const QueueHead& queue, const Job& job)
{
    writer_.clear();
    writeJob(writer_, job, job.seq);
    rows_.put(rows_.key(queue.number, recordList, job.seq.value), writer_.buffer());
}

void JobLedger::eraseRecord(const QueueHead& queue, Seq seq)
{
    rows_.erase(rows_.key(queue.number, recordList, seq.value));
}

void JobLedger::settle(QueueHead& queue, Seq seq, bool recorded)
{
    if (recorded)
        eraseRecord(queue, seq);
    if (seq <= queue.through)
        return;
    std::string bits;
    messaging::appendNumber(bits, marks(queue, seq) | std::uint64_t{1} << (seq.value % marksPerRow));
    rows_.put(rows_.key(queue.number, markList, seq.value / marksPerRow), bits);
    queue.reach = std::max(queue.reach, seq);
}

void JobLedger::dropPassedMarks(const QueueHead& queue)
{
    for (std::size_t left = messaging::changesMax; left > 0; --left) {
        const auto row = rows_.first(rows_.key(queue.number, markList));
        const std::uint64_t stretch = row ? messaging::lastNumberIn(row->key) : 0;
        if (!row || (queue.through < queue.reach && (stretch + 1) * marksPerRow > queue.through.value + 1))
            return;
        rows_.erase(rows_.key(queue.number, markList, stretch));
    }
}

void JobLedger::removed(const std::string& recipient, Seq seq)
{
    histories_.removed(seq);
    if (purges_.wasUsed()) {
        eraseEnd(recipient, seq);
        matchOnce(recipient, [&](const QueueHead& queue) { eraseEnd(queue.name, seq); });
    }
    if (const auto own = heads_.find(recipient); own != heads_.end() && !own->second.rule.filter)
        removed(own->second, seq);
    matchOnce(recipient, [&](QueueHead& queue) { removed(queue, seq); });
}

void JobLedger::removed(QueueHead& queue, Seq seq)
{
    if (queue.number == 0)
        return legacy_.removed(queue.name, seq);
    const auto record = job(queue, seq);
    const bool open = isOpen(queue, seq, record, queue.through);
    if (!open) {
        doneTimes_.erase(queue.number, seq);
        listSettled(queue, seq, messaging::settledStatusOf(record), options_.jobNameOf(seq), false);
    }
    if (!open && !record)
        return;
    settle(queue, seq, record.has_value());
    queue.totals.dropped += open ? 1U : 0U;
    touch(queue);
    if (open && rules_.keepsHistories)
        countExpiry(queue);
}

std::vector<messaging::StatePart> JobLedger::takeChanges()
{
    for (const std::string& name : std::exchange(changed_, {})) {
        const QueueHead& queue = heads_.at(name);
        writer_.clear();
        writeQueueHead(writer_, queue);
        rows_.putHead(queue.number, writer_.buffer());
    }
    tallies_.write();
    return legacy_.takeChanges();
}

} // namespace dsmsg::queues
