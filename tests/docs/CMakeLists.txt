# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_test(docs SOURCES tst_docs.cpp Examples.cpp Examples.h DEPENDS dsmsg_process_cluster LABELS cluster)
add_dependencies(suites_docs dsmsg dsmsg-node)
set_tests_properties(docs PROPERTIES RUN_SERIAL TRUE)

dsmsg_test(proxies SOURCES tst_proxies.cpp APART DEPENDS dsmsg_process_cluster TIMEOUT 300 LABELS cluster)

dsmsg_test(manuals SOURCES tst_manuals.cpp APART DEPENDS dsmsg_process_cluster LABELS cluster)
add_dependencies(suites_docs dsmsg-node)

foreach(subject architecture links security size)
  dsmsg_suite(docs_${subject} COMMAND ${DSMSG_PYTHON} -m unittest test_${subject})
endforeach()
dsmsg_suite(docs_reference COMMAND ${PROJECT_SOURCE_DIR}/packaging/scripts/checking/reference.py --check ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}
  NEEDS dsmsg dsmsg-node dsmsg-bridge dsmsg-monitor)
