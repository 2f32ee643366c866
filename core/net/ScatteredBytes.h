// SPDX-License-Identifier: GPL-3.0-or-later
//
// An encoded frame that shares the data of large entries with the log, and owns only the bytes around them.
// So an entry goes from one place in memory to the sockets of all followers.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/net/Frame.h"

namespace dsmsg::net {

class ScatteredBytes
{
public:
    ScatteredBytes() = default;
    /// The bytes of encode(frame).
    explicit ScatteredBytes(const Frame& frame);

    /// The encoded Part that carries this range of the bytes.
    ScatteredBytes part(std::size_t offset, std::size_t bytes) const;

    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }
    /// The bytes in order, as views that are valid as long as this object.
    const std::vector<std::string_view>& pieces() const { return pieces_; }

private:
    void own(std::string bytes);
    void share(std::string_view bytes);

    std::vector<std::string_view> pieces_;
    std::vector<std::shared_ptr<const void>> owners_; ///< keep the memory of the pieces alive
    std::size_t size_ = 0;
};

} // namespace dsmsg::net
