# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_test(load_pacer SOURCES tst_pacer.cpp DEPENDS dsmsg_load)
dsmsg_test(load_sender SOURCES tst_sender.cpp HeldRequests.h DEPENDS dsmsg_load)
dsmsg_test(load_generator SOURCES tst_generator.cpp DEPENDS dsmsg_load)
dsmsg_test(load_transport SOURCES tst_transport.cpp DEPENDS dsmsg_load dsmsg_fake_node)
