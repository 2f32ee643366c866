# SPDX-License-Identifier: GPL-3.0-or-later
#
# Bridges between real nodes and real servers of others.
dsmsg_python_suites(bridge NEEDS dsmsg-bridge TIMEOUT 200)

# kafka_suite(<name> <module of kafka/>...): the modules share three brokers. Those are costly, so one such suite runs at a time.
function(kafka_suite name)
  list(TRANSFORM ARGN PREPEND kafka.test_ OUTPUT_VARIABLE modules)
  dsmsg_script_suite(${name} COMMAND ${DSMSG_PYTHON} -m unittest -v ${modules} NEEDS dsmsg-bridge TIMEOUT 250)
  set_tests_properties(${name} PROPERTIES RESOURCE_LOCK kafka)
endfunction()

kafka_suite(bridge_kafka create records refusals security)
kafka_suite(bridge_kafka_once positions kills losses example)
