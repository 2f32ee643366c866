// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string_view>

namespace dsmsg::api {

/// The headers for the cluster id (in hexadecimal) and for the shared secret. The names are in lower case.
inline constexpr std::string_view clusterIdHeader = "x-dsmsg-cluster-id";
inline constexpr std::string_view clusterSecretHeader = "x-dsmsg-cluster-secret";

} // namespace dsmsg::api
