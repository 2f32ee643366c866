// SPDX-License-Identifier: GPL-3.0-or-later
//
// SQLite and the store in memory, which apply the same entries, and what compares them.
#pragma once

#include <QTest>

#include "app/sim/memory/MemoryStore.h"
#include "core/messaging/Command.h"
#include "core/messaging/compat/CommandVersions.h"
#include "core/storage/repair/Verify.h"
#include "tests/storage/StateFixture.h"

namespace dsmsg::storage::testing::twins {

using namespace messaging;

inline constexpr UnixTime someStamp{std::chrono::hours(500'000)};

/// All that the pages of a query show, with the place of delivery.
template <class Read, class Query>
std::vector<StoredMessage> shown(const Read& read, Query query)
{
    std::vector<StoredMessage> all;
    for (bool more = true; more;) {
        const auto page = read(query).value();
        all.insert(all.end(), page.messages.begin(), page.messages.end());
        more = page.more;
        (query.before ? query.before : query.after) = page.scannedThrough;
    }
    return all;
}

inline std::vector<std::vector<StoredMessage>> everyView(MessageReader& reader)
{
    std::vector<std::vector<StoredMessage>> views;
    for (const bool down : {false, true}) {
        for (const auto& recipient : {std::optional<std::string>(), std::optional<std::string>("r1")}) {
            PageQuery bySeq{.after = {}, .limit = 37, .sender = {}, .recipient = recipient};
            DeliveryQuery byDelivery{.after = {}, .limit = 37, .sender = {}, .recipient = recipient};
            if (down) {
                bySeq.before = Seq(INT64_MAX);
                byDelivery.before = DeliverySeq(INT64_MAX);
            }
            views.push_back(shown([&](const PageQuery& query) { return reader.page(query); }, bySeq));
            views.push_back(
                shown([&](const DeliveryQuery& query) { return reader.deliveries(query); }, byDelivery));
        }
    }
    return views;
}

struct Twins
{
    StateFixture real;
    dsmsg::testing::MemoryStore model;
    std::optional<StateMachine> machine{std::in_place, real.store()};
    StateMachine modelMachine{model};
    std::uint64_t index = 0;
    UnixTime watermark{};

    Twins() { apply({}, {RetentionRule{std::nullopt, {.forgetIdsAfter = Duration()}}}); }

    void apply(const std::vector<Message>& messages, const std::vector<Order>& orders)
    {
        const std::vector entries{
            makeEntry(++index, 3, encodeBatch(messages, watermark, orders, stampedVersion, someStamp))};
        const auto outcome = machine->apply(entries);
        QVERIFY2(outcome.ok(), outcome ? "" : outcome.error().text.c_str());
        QVERIFY(modelMachine.apply(entries).ok());
        QCOMPARE(real.store().applied(), model.applied());
    }

    void restart()
    {
        machine.reset();
        real.reopen();
        machine.emplace(real.store());
    }

    std::int64_t usedPages()
    {
        machine.reset();
        const std::int64_t used =
            real.count("SELECT page_count - freelist_count FROM pragma_page_count, pragma_freelist_count");
        restart();
        return used;
    }

    /// Few ids, so that they come again; shuffled times, so that the order of delivery has many runs.
    void change(Random& random)
    {
        std::vector<Message> messages;
        for (std::uint64_t n = random.below(random.chance(1, 2) ? 3 : 60); n > 0; --n) {
            const std::uint64_t id = random.below(3000);
            Message& message = messages.emplace_back(makeMessage(id, "s", "r" + std::to_string(id % 3)));
            message.receiveTs = watermark + std::chrono::seconds(1);
            message.originalTs =
                watermark + Duration(random.between(-100, 3000)) - message.correction.appliedOffset;
        }
        watermark += Duration(1000);
        apply(messages, {});

        std::vector<Seq> removed;
        const std::vector<Seq> delivered = model.deliveryOrder();
        const std::size_t from = random.below(delivered.size() + 1);
        const bool all = random.chance(1, 2);
        for (std::size_t n = from; n < std::min(delivered.size(), from + 150); ++n) {
            if (all || random.chance(1, 2))
                removed.push_back(delivered[n]);
        }
        const std::uint64_t last = model.applied().lastSeq.value;
        if (last == 0)
            return;
        const Seq first(1 + random.below(last));
        apply({}, {Removal{rangesOf(removed)},
                   Forgetting{
                       {{first, 1 + random.below(std::min<std::uint64_t>(400, last + 1 - first.value))}}}});
    }

    /// Messages with new ids, of which every `stride`th stays; the others are forgotten.
    void passThrough(std::uint64_t count, std::uint64_t stride)
    {
        for (std::uint64_t done = 0; done < count; done += 1000) {
            const Seq first = real.store().applied().lastSeq.next();
            std::vector<Message> messages;
            std::vector<Seq> gone;
            for (Seq seq = first; seq < first + 1000; ++seq) {
                Message& message =
                    messages.emplace_back(makeMessage(seq.value, "s" + std::to_string(seq.value), "r1"));
                message.originalTs = message.receiveTs = watermark + Duration(1000 + seq.value * 7919 % 1000);
                if (seq.value % stride != 0)
                    gone.push_back(seq);
            }
            const std::vector<Order> orders{Removal{rangesOf(gone)}, Forgetting{rangesOf(gone)}};
            const std::vector entries{makeEntry(index + 1, 3, encodeBatch(messages, watermark)),
                                      makeEntry(index + 2, 3,
                                                encodeBatch({}, watermark + std::chrono::minutes(1), orders,
                                                            stampedVersion, someStamp))};
            index += 2;
            watermark += std::chrono::minutes(1);
            QVERIFY(machine->apply(entries).ok());
            real.settle();
        }
    }
};

inline std::string problemsOf(StateFixture& fixture)
{
    fixture.close();
    fixture.place().openLog().reset();
    fixture.place().close();
    std::string all;
    const storage::Verification verified = storage::verifyDirectory(fixture.place().path()).value();
    for (const std::string& problem : verified.problems) {
        if (problem.find("log") == std::string::npos) // these tests write none
            all += problem + "\n";
    }
    fixture.reopen();
    return all;
}

} // namespace dsmsg::storage::testing::twins
