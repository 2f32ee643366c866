# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(raft WITHOUT_MOC
  SOURCES Configuration.cpp Configuration.h Core.h DiskRoom.cpp Durability.cpp Durability.h Election.cpp Entry.h Follower.cpp
          Formation.cpp Invariants.cpp Invariants.h Membership.cpp Message.h Progress.cpp Progress.h Quorum.cpp Quorum.h
          Raft.cpp Raft.h RaftLog.cpp RaftLog.h ReadIndex.cpp RegressionProbe.cpp Replication.cpp Settings.h Snapshot.cpp StatusReport.cpp Step.cpp
          Transfer.cpp
  DEPENDS dsmsg_base)
