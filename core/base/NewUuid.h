// SPDX-License-Identifier: MIT
#pragma once

#include <string>

namespace dsmsg {

/// A random UUID (version 4) as text. The random bytes come from the system, many at a time: QUuid asks the
/// processor for each, which takes longer than all the rest of reading a message.
std::string newUuid();

} // namespace dsmsg
