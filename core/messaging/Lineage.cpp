// SPDX-License-Identifier: GPL-3.0-or-later
//
// 16 bytes: 4 random ones, 5 for the seq, 3 for the number of undelivered messages, 4 of checksum. All but
// the random bytes are masked with a pad that is derived from the random bytes and the former id.
#include "core/messaging/Lineage.h"

#include <algorithm>
#include <cstddef>

#include "core/base/Hash.h"

namespace dsmsg::messaging {

namespace {

constexpr std::size_t nonceBytes = 4;
constexpr std::size_t seqAt = nonceBytes;
constexpr std::size_t waitingAt = seqAt + 5;
constexpr std::size_t checkAt = waitingAt + 3;
constexpr std::size_t idBytes = 16;

void store(ClusterId& id, std::size_t from, std::size_t to, std::uint64_t value)
{
    for (std::size_t i = from; i < to; ++i, value >>= 8)
        id.bytes[i] = static_cast<std::uint8_t>(value & 0xff);
}

std::uint64_t load(const ClusterId& id, std::size_t from, std::size_t to)
{
    std::uint64_t value = 0;
    for (std::size_t i = to; i > from; --i)
        value = value << 8 | id.bytes[i - 1];
    return value;
}

/// Masks an id, or unmasks it.
void applyPad(ClusterId& id, const ClusterId& former)
{
    const Bits128 pad = blake2s128({"dsmsg successor", former.view(), id.view().substr(0, nonceBytes)});
    for (std::size_t i = nonceBytes; i < idBytes; ++i)
        id.bytes[i] ^= pad.bytes[i];
}

std::uint64_t checkOf(const ClusterId& id)
{
    return crc32(id.view().substr(0, checkAt));
}

} // namespace

ClusterId idOfSuccessor(const ClusterId& former, const Shared& shared, Random& random)
{
    ClusterId id;
    static_cast<Bits128&>(id) = random.bits128();
    const std::uint64_t waiting = shared.seq.value - std::min(shared.seq.value, shared.delivery.value);
    // If the numbers do not fit, the new id does not tell what is shared.
    if (shared.seq.value >> 40 != 0 || waiting >> 24 != 0)
        return id;
    store(id, seqAt, waitingAt, shared.seq.value);
    store(id, waitingAt, checkAt, waiting);
    store(id, checkAt, idBytes, checkOf(id));
    applyPad(id, former);
    return id;
}

std::optional<Shared> sharedWith(const ClusterId& former, const ClusterId& cluster)
{
    ClusterId plain = cluster;
    applyPad(plain, former);
    const std::uint64_t seq = load(plain, seqAt, waitingAt);
    const std::uint64_t waiting = load(plain, waitingAt, checkAt);
    if (load(plain, checkAt, idBytes) != checkOf(plain) || waiting > seq)
        return std::nullopt;
    return Shared{Seq(seq), DeliverySeq(seq - waiting)};
}

} // namespace dsmsg::messaging
