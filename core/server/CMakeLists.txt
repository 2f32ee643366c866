# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(server HEADERS dsmsg_precompiled_gateway
  SOURCES CorruptionRecovery.cpp CorruptionRecovery.h ExpiryLog.cpp ExpiryLog.h HistoryFile.cpp HistoryFile.h HistoryRecorder.cpp HistoryRecorder.h
          HookCountsFile.cpp HookCountsFile.h Joiner.cpp Joiner.h NodeCalls.cpp NodeCalls.h NodeServer.cpp NodeServer.h RemovalWatch.cpp RemovalWatch.h
          Lockout.cpp Lockout.h WaitingPort.cpp WaitingPort.h
  DEPENDS dsmsg_api dsmsg_node dsmsg_storage Qt6::Network)
dsmsg_cold(dsmsg_server)
