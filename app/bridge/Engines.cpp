// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/Engines.h"

namespace dsmsg::bridge {

std::span<const Engine> engines()
{
    static const std::vector<Engine> all = {postgresEngine(), kafkaEngine(), natsEngine(), webhookEngine(),
                                            endpointsEngine()};
    return all;
}

const Engine* findEngine(const QString& name)
{
    const auto found = std::ranges::find_if(engines(), [&](const Engine& engine) {
        return name.compare(QLatin1String(engine.name), Qt::CaseInsensitive) == 0;
    });
    return found == engines().end() ? nullptr : &*found;
}

} // namespace dsmsg::bridge
