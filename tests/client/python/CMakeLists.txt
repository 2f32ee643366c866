# SPDX-License-Identifier: GPL-3.0-or-later
#
# The Python client against real nodes: in the latest Python, once `./test.sh --all` or CI has made its environment. The other suites use
# the client in the system's Python.
if(EXISTS ${CMAKE_SOURCE_DIR}/build/client/installed)
  set(DSMSG_PYTHON ${CMAKE_SOURCE_DIR}/build/client/bin/python)
endif()
dsmsg_python_suites(client_python TIMEOUT 300)
