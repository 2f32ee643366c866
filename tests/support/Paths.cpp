// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Paths.h"

namespace dsmsg::test {

QString sourcePath(QAnyStringView path)
{
    return QStringLiteral(DSMSG_SOURCE_DIR "/") + path.toString();
}

QString buildPath(QAnyStringView path)
{
    return QStringLiteral(DSMSG_BUILD_DIR "/") + path.toString();
}

QString programPath(QAnyStringView name)
{
    return QStringLiteral(DSMSG_PROGRAMS_DIR "/") + name.toString();
}

} // namespace dsmsg::test
