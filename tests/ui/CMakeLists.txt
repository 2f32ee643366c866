# SPDX-License-Identifier: GPL-3.0-or-later
set(dsmsg_test_kind window)
dsmsg_test(ui_charts SOURCES tst_charts.cpp ALONE DEPENDS dsmsg_ui dsmsg_uiplugin LABELS ui)
dsmsg_test(ui_contrast SOURCES tst_contrast.cpp ALONE DEPENDS dsmsg_ui dsmsg_uiplugin LABELS ui)
dsmsg_test(ui_controls SOURCES tst_controls.cpp ALONE DEPENDS dsmsg_ui dsmsg_uiplugin Qt6::QuickControls2 Qt6::QuickTest LABELS ui)
dsmsg_test(ui_gallery SOURCES tst_gallery.cpp ALONE DEPENDS dsmsg_ui dsmsg_uiplugin Qt6::QuickControls2 LABELS ui)
qt_add_resources(tst_ui_gallery gallery PREFIX /gallery FILES Gallery.qml)
