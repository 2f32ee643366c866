# SPDX-License-Identifier: GPL-3.0-or-later
pkg_check_modules(libpq REQUIRED IMPORTED_TARGET libpq)
target_link_libraries(dsmsg-bridge PRIVATE PkgConfig::libpq)
target_sources(dsmsg-bridge PRIVATE
  postgresql/Archive.cpp postgresql/Archive.h
  postgresql/Catalog.cpp postgresql/Catalog.h
  postgresql/Outbox.cpp postgresql/Outbox.h
  postgresql/Positions.cpp postgresql/Positions.h
  postgresql/Postgres.cpp postgresql/Postgres.h
  postgresql/PostgresEngine.cpp
  postgresql/PostgresSource.cpp postgresql/PostgresSource.h
  postgresql/PostgresTarget.cpp postgresql/PostgresTarget.h)
