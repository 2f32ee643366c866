// SPDX-License-Identifier: GPL-3.0-or-later
//
// The names that the example uses in a cluster. It reads and changes no others.
#pragma once

#include <QLatin1String>

namespace dsmsg::monitor::exampleNames {

inline constexpr QLatin1String everything{"example/#"};
inline constexpr QLatin1String invoices{"example/invoices"};
inline constexpr QLatin1String mail{"example/mail"};
inline constexpr QLatin1String payments{"example/payments"}; ///< from the hook to the endpoint
inline constexpr QLatin1String hook{"example-payments"};
inline constexpr QLatin1String endpoint{"example-accounting"};
inline constexpr QLatin1String temperature{"example/home/kitchen/temperature"};
inline constexpr QLatin1String power{"example/home/meter/power"};
inline constexpr QLatin1String light{"example/home/lamp/light"};
inline constexpr QLatin1String battery{"example/home/garden/battery"};

/// How long its messages, their ids and its dead jobs stay.
inline constexpr int keptSeconds = 3600;

} // namespace dsmsg::monitor::exampleNames
