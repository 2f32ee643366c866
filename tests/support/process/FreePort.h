// SPDX-License-Identifier: GPL-3.0-or-later
//
// Ports for programs that must know them before they start. A test keeps its ports until it ends.
#pragma once

#include <QtGlobal>

namespace dsmsg::test {

/// A port of 127.0.0.1 that is free now and that the kernel gives to no outgoing connection.
quint16 freePort();

} // namespace dsmsg::test
