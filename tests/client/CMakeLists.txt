# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_test_support(dsmsg_fake_node SOURCES FakeNode.cpp FakeNode.h FakeQueue.h LongTimeouts.h RunCli.cpp RunCli.h ShortLimit.h Taker.h Terminal.h
  DEPENDS Qt6::Network Qt6::Test)
add_dependencies(dsmsg_fake_node dsmsg)

foreach(subject access endpoints answers body break_off event_stream headers looks outbox queue_worker send subscription read)
  dsmsg_test(client_${subject} SOURCES tst_${subject}.cpp DEPENDS dsmsg_fake_node dsmsg_client)
endforeach()
dsmsg_test(client_clock SOURCES tst_clock_estimate.cpp DEPENDS dsmsg_fake_node dsmsg_client)

# The program itself, as a script would call it.
foreach(test cli cli_access cli_headers cli_import cli_inbox cli_queue cli_send cli_stream cli_time cli_manners cli_tools)
  dsmsg_test(${test} SOURCES tst_${test}.cpp DEPENDS dsmsg_fake_node dsmsg_base)
endforeach()
dsmsg_python_suites(cli TIMEOUT 180)
dsmsg_with_exceptions(tst_queue_worker.cpp)
target_link_libraries(suites_client PRIVATE util) # forkpty
dsmsg_test(cli_soak SOURCES tst_soak.cpp DEPENDS dsmsg_fake_node dsmsg_soak)
dsmsg_test(cli_bench SOURCES tst_bench.cpp DEPENDS dsmsg_fake_node dsmsg_bench)

add_subdirectory(python)
add_subdirectory(javascript)
add_subdirectory(behaviours)
