// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace dsmsg::bridge {

/// The deleter of a std::unique_ptr to an object of a C library.
template <auto destroy>
struct Destroyer
{
    void operator()(auto* object) const { destroy(object); }
};

} // namespace dsmsg::bridge
