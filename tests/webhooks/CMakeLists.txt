# SPDX-License-Identifier: GPL-3.0-or-later
#
# Webhooks into real nodes, and out through the real bridge.
dsmsg_python_suites(webhooks NEEDS dsmsg-bridge TIMEOUT 180)

set(sender ${CMAKE_SOURCE_DIR}/app/bridge/webhook)
dsmsg_test(webhooks_sender_rules SOURCES tst_sender_rules.cpp ${sender}/AddressRule.cpp ${sender}/Reply.cpp
  DEPENDS dsmsg_base PkgConfig::libcurl)
