// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/disk/DiskMount.h"

#include <QFile>

#include "app/sim/disk/DiskCalls.h"

namespace dsmsg::testing {

DiskMount::DiskMount(Disk& disk, QString path)
    : path_(std::move(path))
    , vfs_(disk)
    , faults_(storage::FaultVfs::install(
                  path_, {vfs_.get(), std::make_shared<DiskCalls>(disk, QFile::encodeName(path_)), false})
                  .value())
{
}

} // namespace dsmsg::testing
