# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_test(drafts_import SOURCES tst_import.cpp DEPENDS dsmsg_drafts)
dsmsg_test(drafts_fields SOURCES tst_fields.cpp DEPENDS dsmsg_drafts)
dsmsg_test(drafts_headers SOURCES tst_headers.cpp DEPENDS dsmsg_drafts)
dsmsg_test(drafts_templates SOURCES tst_templates.cpp DEPENDS dsmsg_drafts)
