# SPDX-License-Identifier: GPL-3.0-or-later
#
# A machine's disk in memory, below core/storage.
dsmsg_test_support(dsmsg_disk OPTIMISED # every page that SQLite reads and writes passes here
  SOURCES Disk.cpp Disk.h DiskCalls.cpp DiskCalls.h DiskFile.cpp DiskFile.h DiskLocks.cpp DiskLocks.h DiskMount.cpp DiskMount.h
          DiskVfs.cpp DiskVfs.h NodeStorage.cpp NodeStorage.h
  DEPENDS dsmsg_storage)
set_target_properties(dsmsg_disk PROPERTIES AUTOMOC OFF)
