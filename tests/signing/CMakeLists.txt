# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_test(signing_kinds SOURCES tst_kinds.cpp DEPENDS dsmsg_signing)
