# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_test(frame SOURCES tst_frame.cpp DEPENDS dsmsg_net)
dsmsg_test(bulk_queue SOURCES tst_bulk_queue.cpp DEPENDS dsmsg_net)
dsmsg_test(direct_socket_io SOURCES tst_direct_socket_io.cpp DEPENDS dsmsg_net)
dsmsg_test(urls SOURCES tst_urls.cpp DEPENDS dsmsg_net)

dsmsg_test_support(dsmsg_peer_lab SOURCES PeerLab.cpp PeerLab.h DEPENDS dsmsg_net Qt6::Test)
foreach(subject links names objections strangers time)
  dsmsg_test(peer_${subject} SOURCES tst_${subject}.cpp DEPENDS dsmsg_peer_lab)
endforeach()
dsmsg_test(link_faults SOURCES tst_link_faults.cpp DEPENDS dsmsg_peer_lab)
