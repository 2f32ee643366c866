// SPDX-License-Identifier: GPL-3.0-or-later
//
// An immutable value whose copies share its memory, also between threads. For data that thousands of answers
// have in common.
#pragma once

#include <memory>
#include <utility>

namespace dsmsg {

template <class T>
class Constant
{
public:
    Constant() = default; ///< T(), without memory of its own
    Constant(T value)     // NOLINT(google-explicit-constructor): it stands for the value
        : value_(std::make_shared<const T>(std::move(value)))
    {
    }

    const T& operator*() const
    {
        static const T none;
        return value_ ? *value_ : none;
    }
    const T* operator->() const { return &**this; }

private:
    std::shared_ptr<const T> value_;
};

} // namespace dsmsg
