# SPDX-License-Identifier: GPL-3.0-or-later
foreach(subject raft_log quorum progress durability configuration)
  dsmsg_test(${subject} SOURCES tst_${subject}.cpp DEPENDS dsmsg_raft)
endforeach()

dsmsg_test_support(dsmsg_raft_subject SOURCES Subject.cpp Subject.h DEPENDS dsmsg_raft)
foreach(subject election votes follower contradiction leader leader_disk catch_up log_reads formation binding
        membership transfer read_index compaction regression_probe disk_room)
  dsmsg_test(raft_${subject} SOURCES tst_${subject}.cpp DEPENDS dsmsg_raft_subject)
endforeach()
