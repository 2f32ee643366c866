// SPDX-License-Identifier: GPL-3.0-or-later
//
// Translates the English event texts of nodes into the language of the window. Unknown sentences stay as they
// came.
#pragma once

#include <QString>

namespace dsmsg::monitor {

/// GUI thread only.
QString nodeWords(const QString& text);

} // namespace dsmsg::monitor
