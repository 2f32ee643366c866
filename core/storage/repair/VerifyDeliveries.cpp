// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>
#include <bitset>
#include <unordered_map>

#include "core/storage/repair/VerifyParts.h"
#include "core/storage/tables/DeliveryTable.h"

namespace dsmsg::storage {

namespace {

constexpr std::size_t seqsPerStretch = 512;

/// Goes through the runs as they were delivered and counts along.
class DeliveryVerifier
{
public:
    DeliveryVerifier(const messaging::AppliedState& applied, Complaints& complaints)
        : applied_(applied)
        , complaints_(complaints)

    {
    }

    /// False when there is no use in going on.
    bool row(const DeliveryRow& row)
    {
        if (row.first != next_)
            complaints_.add("The order of delivery is missing from " + std::to_string(next_.value) + " on");
        for (const messaging::DeliveryRun& run : row.runs)
            this->run(run);
        if (applied_.forgetting.forgotten > 0 ? row.reach < reach_ : row.reach != reach_)
            complaints_.add("The order of delivery at " + std::to_string(row.first.value) +
                            " says that it reaches seq " + std::to_string(row.reach.value));
        next_ = row.end();
        reach_ = row.reach;
        return !complaints_.full();
    }

    void end()
    {
        const messaging::DeliveryState& delivery = applied_.delivery;
        // For a forgotten message, neither its seq nor whether it was late is stored.
        const bool isSame =
            forgotten_ > 0 ? late_ <= delivery.late : late_ == delivery.late && hash_ == delivery.orderHash;
        if (next_.previous() != delivery.last || forgotten_ != applied_.forgetting.forgotten || !isSame)
            complaints_.add("The order of delivery has " + std::to_string(next_.previous().value) +
                            " messages, " + std::to_string(late_) + " of them late; the state says " +
                            std::to_string(delivery.last.value) + " and " + std::to_string(delivery.late) +
                            ", or another order");
    }

private:
    void run(const messaging::DeliveryRun& run)
    {
        forgotten_ += run.firstSeq ? 0 : run.count;
        for (Seq seq = run.firstSeq; run.firstSeq && seq < run.endSeq() && !complaints_.full(); ++seq) {
            auto delivered = delivered_[seq.value / seqsPerStretch][seq.value % seqsPerStretch];
            if (seq > applied_.lastSeq || delivered) {
                complaints_.add("Seq " + std::to_string(seq.value) + " is delivered twice, or not there");
                continue;
            }
            delivered = true;
            hash_ = messaging::extendOrderHash(hash_, seq);
            reach_ = std::max(reach_, seq);
        }
        late_ += run.late ? run.count : 0;
    }

    const messaging::AppliedState& applied_;
    Complaints& complaints_;
    std::unordered_map<std::uint64_t, std::bitset<seqsPerStretch>> delivered_;
    std::uint64_t forgotten_ = 0;
    DeliverySeq next_{1};
    Seq reach_;
    std::uint64_t late_ = 0;
    std::uint64_t hash_ = 0;
};

} // namespace

void verifyDeliveries(Database& database, const messaging::AppliedState& applied, Complaints& complaints)
{
    DeliveryTable table(database);
    DeliveryVerifier verifier(applied, complaints);
    const auto read =
        table.forEach(DeliverySeq(1), [&](const DeliveryRow& row) { return verifier.row(row); });
    if (!read)
        return complaints.add(read.error());
    verifier.end();
}

} // namespace dsmsg::storage
