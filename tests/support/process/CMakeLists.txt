# SPDX-License-Identifier: GPL-3.0-or-later
#
# Clusters of real dsmsg-node processes, for tests.
dsmsg_test_support(dsmsg_process_cluster
  SOURCES Await.h
          ClientProgram.cpp ClientProgram.h
          ClusterTest.cpp ClusterTest.h SecuredTest.h
          EventClient.cpp EventClient.h
          FreePort.cpp FreePort.h
          HttpClient.cpp HttpClient.h
          LoadClients.cpp LoadClients.h
          NodeClient.cpp NodeClient.h
          NodeProcess.cpp NodeProcess.h
          PrivateNetwork.cpp PrivateNetwork.h
          ProcessCluster.cpp ProcessCluster.h
          StatusWatch.cpp StatusWatch.h
          StreamClient.cpp StreamClient.h
          Verifier.cpp Verifier.h
  DEPENDS dsmsg_base Qt6::Core Qt6::Network Qt6::Test)
# They are run, not linked.
add_dependencies(dsmsg_process_cluster dsmsg-node dsmsg)
