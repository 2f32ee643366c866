// SPDX-License-Identifier: GPL-3.0-or-later
//
// What SQLite writes without a sync, the system would keep for many seconds, and then the next sync of
// anybody would wait for all of it. So each half megabyte is sent to the disk as soon as it is complete.
#pragma once

struct sqlite3_vfs;

namespace dsmsg::storage {

/// For all files that are written through `vfs` or one of its kind, in the whole process. Once.
void sendWritesEarly(sqlite3_vfs& vfs);

/// As long as it lives, the thread that made it waits for each piece, so that the disk always has time for
/// others.
class PatientWrites
{
public:
    PatientWrites();
    ~PatientWrites();
    PatientWrites(const PatientWrites&) = delete;
    PatientWrites& operator=(const PatientWrites&) = delete;
};

} // namespace dsmsg::storage
