// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps the counts of hooks in the data directory. They are written every few seconds if they have changed,
// and at a stop. A missing or damaged file only makes them begin at zero.
#pragma once

#include <QThreadPool>
#include <QTimer>
#include <atomic>

#include "core/api/hooks/HookCounts.h"

namespace dsmsg::server {

/// Lives in the HTTP thread, and writes in another one.
class HookCountsFile
{
public:
    /// Restores `counts`, which must outlive this.
    HookCountsFile(const QString& directory, api::HookCounts& counts);
    ~HookCountsFile();

private:
    void save();

    const QString path_;
    const api::HookCounts& counts_;
    std::string saved_; ///< what the file holds; belongs to the writer while that is busy
    std::atomic<bool> busy_ = false;
    QThreadPool writer_;
    QTimer timer_;
};

} // namespace dsmsg::server
