# SPDX-License-Identifier: GPL-3.0-or-later
#
# The Python client against real nodes. By hand, in this folder: PYTHONPATH=../../../core/client/python
# DSMSG_PROGRAMS=<folder of dsmsg-node> python3 -m unittest test_work
foreach(subject access asyncio commands content examples handlers hosts id_spaces limited manual package ports questions queues
  reading restored_tokens rotation secured sending tokens values work)
  add_test(NAME client_python_${subject} COMMAND python3 -m unittest -v test_${subject}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(client_python_${subject} PROPERTIES TIMEOUT 600 COST 200 LABELS cluster ENVIRONMENT
    "PYTHONPATH=${CMAKE_SOURCE_DIR}/core/client/python;DSMSG_PROGRAMS=$<TARGET_FILE_DIR:dsmsg>;PYTHONDONTWRITEBYTECODE=1;http_proxy=;https_proxy=")
endforeach()
