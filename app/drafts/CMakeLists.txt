# SPDX-License-Identifier: GPL-3.0-or-later
#
# Messages as people keep and write them, in tables, JSON files and templates, and how they become drafts. Shared by `dsmsg send`
# and the monitor.
add_library(dsmsg_drafts STATIC
  CommonPart.cpp CommonPart.h CsvCells.cpp CsvCells.h CsvDrafts.cpp CsvDrafts.h CsvHeader.cpp CsvHeader.h CsvOddRows.cpp CsvOddRows.h
          CsvReader.cpp CsvReader.h
  DraftCheck.cpp DraftCheck.h DraftMaker.cpp DraftMaker.h ExportText.cpp ExportText.h ImportReader.cpp ImportReader.h
  JsonCheck.cpp JsonCheck.h JsonDraft.cpp JsonDraft.h JsonObjects.cpp JsonObjects.h PayloadTemplate.cpp PayloadTemplate.h
  ReadToEnd.cpp ReadToEnd.h SheetValue.cpp SheetValue.h TypedPayload.cpp TypedPayload.h)
dsmsg_reuse_headers(dsmsg_drafts dsmsg_precompiled)
dsmsg_merge(dsmsg_drafts)
dsmsg_cold(dsmsg_drafts)
target_link_libraries(dsmsg_drafts PUBLIC dsmsg_compile dsmsg_client PRIVATE dsmsg_base simdjson::simdjson)
