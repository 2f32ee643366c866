# SPDX-License-Identifier: GPL-3.0-or-later
#
# dsmsg-monitor without its window, where that can be: models on canned data, and on real nodes.
set(dsmsg_test_kind window)

# the cluster's picture
dsmsg_test(monitor_verdict SOURCES tst_verdict.cpp DEPENDS dsmsg_model)
dsmsg_test(monitor_samples SOURCES tst_samples.cpp DEPENDS dsmsg_model)
dsmsg_test(monitor_strangers SOURCES tst_strangers.cpp DEPENDS dsmsg_model dsmsg_fake_node)
dsmsg_test(monitor_cluster SOURCES tst_cluster.cpp DEPENDS dsmsg_model dsmsg_process_cluster)
set_tests_properties(monitor_cluster PROPERTIES RUN_SERIAL TRUE)
dsmsg_test(monitor_secured SOURCES tst_secured.cpp DEPENDS dsmsg_model dsmsg_process_cluster)

# nodes inside the process
dsmsg_test(monitor_embedded SOURCES tst_embedded_cluster.cpp DEPENDS dsmsg_model LABELS monitor)

# the fault lab
dsmsg_test(monitor_lab_rules SOURCES tst_lab_rules.cpp DEPENDS dsmsg_model dsmsg_modelplugin LABELS monitor)
dsmsg_test(monitor_fault_lab SOURCES tst_fault_lab.cpp DEPENDS dsmsg_model TIMEOUT 300 LABELS monitor)
dsmsg_test(monitor_tour SOURCES tst_tour.cpp DEPENDS dsmsg_model LABELS monitor)
# the scope
dsmsg_test(monitor_scope SOURCES scope/tst_scope.cpp ALONE DEPENDS dsmsg_model LABELS monitor)
dsmsg_test(monitor_scope_view SOURCES scope/tst_scope_view.cpp ALONE DEPENDS dsmsg_model LABELS monitor)
# publish
dsmsg_test(publish_text SOURCES tst_publish_text.cpp DEPENDS dsmsg_model LABELS monitor)
dsmsg_test(publish_words SOURCES tst_publish_words.cpp DEPENDS dsmsg_model dsmsg_fake_node LABELS monitor)
dsmsg_test(publish_store SOURCES tst_publish_store.cpp DEPENDS dsmsg_model LABELS monitor)
dsmsg_test(publish_cluster SOURCES tst_publish_cluster.cpp DEPENDS dsmsg_model LABELS monitor)

# app
dsmsg_test(monitor_fuzzy_match SOURCES app/tst_fuzzy_match.cpp DEPENDS dsmsg_model LABELS monitor)
dsmsg_test(monitor_settings SOURCES app/tst_settings.cpp ALONE DEPENDS dsmsg_model LABELS monitor)
dsmsg_test(monitor_command_line SOURCES app/tst_command_line.cpp DEPENDS dsmsg_model LABELS monitor)
dsmsg_test(monitor_alerts SOURCES app/tst_alerts.cpp ALONE DEPENDS dsmsg_model LABELS monitor)
dsmsg_suite(monitor_translations COMMAND ${CMAKE_SOURCE_DIR}/packaging/scripts/checking/translations.sh --check LABELS monitor)
dsmsg_test(monitor_window SOURCES app/tst_window.cpp ALONE LABELS monitor
  DEPENDS dsmsg_model dsmsg_modelplugin dsmsg_ui dsmsg_uiplugin dsmsg_pages dsmsg_pagesplugin Qt6::QuickControls2 Qt6::Widgets)

# messages
dsmsg_test(monitor_messages SOURCES tst_messages.cpp ALONE DEPENDS dsmsg_model LABELS monitor)
dsmsg_test(monitor_export SOURCES tst_export.cpp DEPENDS dsmsg_model dsmsg_fake_node LABELS monitor)

# the whole window
add_subdirectory(window)
dsmsg_test(monitor_message_browser SOURCES tst_message_browser.cpp ALONE DEPENDS dsmsg_model LABELS monitor)

# whether the work is being done
dsmsg_test(monitor_work SOURCES tst_work.cpp DEPENDS dsmsg_model dsmsg_fake_node LABELS monitor)

# timeline and clocks
dsmsg_test(monitor_timeline SOURCES timeline/tst_timeline.cpp DEPENDS dsmsg_model LABELS monitor)
dsmsg_test(monitor_messages_page SOURCES tst_messages_page.cpp ALONE
  DEPENDS dsmsg_model dsmsg_modelplugin dsmsg_ui dsmsg_uiplugin dsmsg_pages dsmsg_pagesplugin Qt6::QuickControls2 Qt6::Widgets LABELS monitor)

# the living example
dsmsg_test(monitor_example SOURCES tst_example.cpp DEPENDS dsmsg_model TIMEOUT 300 LABELS monitor)
