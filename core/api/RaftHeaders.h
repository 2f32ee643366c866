// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string_view>

namespace dsmsg::api {

/// Names in lower case: the cluster id in hexadecimal digits, and the shared secret.
inline constexpr std::string_view clusterIdHeader = "x-dsmsg-cluster-id";
inline constexpr std::string_view clusterSecretHeader = "x-dsmsg-cluster-secret";

} // namespace dsmsg::api
