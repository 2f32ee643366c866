# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_test(docs SOURCES tst_docs.cpp Examples.cpp Examples.h DEPENDS dsmsg_process_cluster LABELS cluster)
target_compile_definitions(suites_docs PRIVATE DSMSG_DOCS="${PROJECT_SOURCE_DIR}/docs" DSMSG_PROGRAMS="$<TARGET_FILE_DIR:dsmsg>")
add_dependencies(suites_docs dsmsg dsmsg-node)
set_tests_properties(docs PROPERTIES RUN_SERIAL TRUE)

dsmsg_test(proxies SOURCES tst_proxies.cpp APART DEPENDS dsmsg_process_cluster TIMEOUT 300 LABELS cluster)

dsmsg_test(secured SOURCES tst_secured.cpp APART DEPENDS dsmsg_process_cluster LABELS cluster)
set_tests_properties(secured PROPERTIES RUN_SERIAL TRUE)

dsmsg_test(manuals SOURCES tst_manuals.cpp APART DEPENDS dsmsg_process_cluster LABELS cluster)
target_compile_definitions(suites_docs PRIVATE DSMSG_SOURCES="${PROJECT_SOURCE_DIR}")
add_dependencies(suites_docs dsmsg-node)

add_test(NAME docs_architecture COMMAND python3 -B -m unittest test_architecture WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
add_test(NAME docs_reference COMMAND ${PROJECT_SOURCE_DIR}/packaging/scripts/checking/reference.py --check $<TARGET_FILE_DIR:dsmsg>)
add_test(NAME docs_size COMMAND python3 -B -m unittest test_size WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
add_test(NAME docs_security COMMAND python3 -B -m unittest test_security WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
