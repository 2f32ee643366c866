// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QProcessEnvironment>

namespace dsmsg::test {

/// The test's environment for `dsmsg`, without the developer's own cluster settings.
inline QProcessEnvironment plainEnvironment()
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const char* name : {"DSMSG_NODES", "DSMSG_CA", "DSMSG_TOKEN", "DSMSG_PROFILE"})
        environment.remove(QLatin1String(name));
    environment.insert(QStringLiteral("XDG_CONFIG_HOME"), QStringLiteral("/nonexistent"));
    return environment;
}

} // namespace dsmsg::test
