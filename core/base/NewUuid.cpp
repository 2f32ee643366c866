// SPDX-License-Identifier: MIT
#include "core/base/NewUuid.h"

#include <array>
#include <cstdint>
#include <string_view>

#include <sys/random.h>

#include "core/base/Assert.h"
#include "core/base/Ids.h"

namespace dsmsg {

namespace {

/// One thread's buffer of random bits. It has 256 bytes, the most that getrandom() never cuts short.
class Supply
{
public:
    Bits128 next()
    {
        if (used_ == bits_.size()) {
            const ssize_t filled = getrandom(bits_.data(), sizeof bits_, 0);
            DSMSG_ASSERT(filled == sizeof bits_, "the system gives random numbers");
            used_ = 0;
        }
        return bits_[used_++];
    }

private:
    std::array<Bits128, 16> bits_{};
    std::size_t used_ = bits_.size();
};

} // namespace

std::string newUuid()
{
    thread_local Supply supply;
    Bits128 bits = supply.next();
    bits.bytes[6] = static_cast<std::uint8_t>((bits.bytes[6] & 0x0f) | 0x40); // the version
    bits.bytes[8] = static_cast<std::uint8_t>((bits.bytes[8] & 0x3f) | 0x80); // the variant of RFC 9562
    constexpr std::string_view hexDigits = "0123456789abcdef";
    constexpr std::array<std::uint8_t, 16> places{0, 2, 4, 6, 9, 11, 14, 16, 19, 21, 24, 26, 28, 30, 32, 34};
    std::string text(36, '-');
    char* const written = text.data();
    for (std::size_t i = 0; i < places.size(); ++i) {
        written[places[i]] = hexDigits[bits.bytes[i] >> 4U];
        written[places[i] + 1] = hexDigits[bits.bytes[i] & 15U];
    }
    return text;
}

} // namespace dsmsg
