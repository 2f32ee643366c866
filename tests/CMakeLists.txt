# SPDX-License-Identifier: GPL-3.0-or-later
# app/sim, which is built without the tests too, may have added support/ already.
foreach(folder support base program raft messaging timesync storage net replica node http client drafts load sim cluster bridge monitor torture requests limits upgrade flood fuzz bench docs ui packaging)
  if(folder STREQUAL "support" AND TARGET dsmsg_memory_store)
    continue()
  endif()
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
