# SPDX-License-Identifier: GPL-3.0-or-later
#
# What all clients must do alike.
dsmsg_test_program(behaviour_driver SOURCES drivers/Driver.cpp DEPENDS dsmsg_client)
dsmsg_with_exceptions(drivers/Driver.cpp)
dsmsg_python_suites(client_behaviours NEEDS behaviour_driver TIMEOUT 200)
