// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/server/HookCountsFile.h"

#include <QLoggingCategory>

#include "core/storage/directory/SystemFiles.h"

Q_LOGGING_CATEGORY(lcHooks, "dsmsg.hooks")

namespace dsmsg::server {

HookCountsFile::HookCountsFile(const QString& directory, api::HookCounts& counts)
    : path_(directory + QLatin1String("/hook-counts"))
    , counts_(counts)
{
    constexpr int bytesMax = 4 << 20;
    constexpr std::chrono::seconds interval{5};
    if (const auto bytes = storage::readSmallFile(path_, bytesMax);
        bytes && !counts.restore(bytes->toStdString()))
        qCWarning(lcHooks, "%s is damaged, or of a later release; the counts of hooks begin at zero",
                  qUtf8Printable(path_));
    saved_ = counts.encoded();
    QObject::connect(&timer_, &QTimer::timeout, &timer_, [this] { save(); });
    timer_.start(interval);
}

HookCountsFile::~HookCountsFile()
{
    writer_.waitForDone();
    save();
    writer_.waitForDone();
}

void HookCountsFile::save()
{
    std::string bytes = counts_.encoded();
    if (busy_ || bytes == saved_)
        return;
    busy_ = true;
    writer_.start([this, bytes = std::move(bytes)] {
        if (storage::replaceFile(path_, bytes)) // after a failure, the next call tries again
            saved_ = bytes;
        busy_ = false;
    });
}

} // namespace dsmsg::server
