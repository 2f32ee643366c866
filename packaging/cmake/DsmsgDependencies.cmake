# SPDX-License-Identifier: GPL-3.0-or-later

find_package(Qt6 6.4.2 REQUIRED COMPONENTS Core Network Sql HttpServer WebSockets Test)
if(DSMSG_MONITOR)
  find_package(Qt6 REQUIRED COMPONENTS Gui Qml Quick QuickControls2 QuickTest Widgets DBus LinguistTools)
  find_package(Qt6Keychain REQUIRED)
endif()
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.5 AND Qt6_VERSION VERSION_LESS 6.8)
  message(FATAL_ERROR
    "Qt ${Qt6_VERSION} is not supported: Qt HTTP Server changed its interface twice between 6.5 and 6.7. "
    "Use Qt 6.4 (Debian 12, Ubuntu 24.04) or Qt 6.8 and later (Debian 13).")
endif()
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.8)
  qt_policy(SET QTP0004 NEW) # a qmldir in each folder of a module
endif()
find_package(PkgConfig REQUIRED)
pkg_check_modules(libcbor REQUIRED IMPORTED_TARGET libcbor)
pkg_check_modules(libdeflate REQUIRED IMPORTED_TARGET libdeflate)
# The library that Qt's driver loads too: a VFS registered here is found there (core/storage/faults/FaultVfs.h).
pkg_check_modules(sqlite3 REQUIRED IMPORTED_TARGET sqlite3)
# What a node tells the service manager.
pkg_check_modules(libsystemd REQUIRED IMPORTED_TARGET libsystemd)
find_package(ZLIB REQUIRED)
find_package(OpenSSL 3 REQUIRED)
find_package(simdjson REQUIRED)
pkg_check_modules(tomlplusplus REQUIRED IMPORTED_TARGET tomlplusplus)

if(DSMSG_QUICK_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  list(APPEND dsmsg_headers <core/base/Instances.h>)
endif()
dsmsg_precompiled(dsmsg_precompiled HEADERS ${dsmsg_headers} DEPENDS Qt6::Core)
if(<core/base/Instances.h> IN_LIST dsmsg_headers)
  target_sources(dsmsg_precompiled PRIVATE core/base/Instances.cpp)
  target_link_libraries(dsmsg_compile INTERFACE $<LINK_ONLY:dsmsg_precompiled>)
endif()
# For the layers above the node, nearly all of whose sources read its requests.
dsmsg_precompiled(dsmsg_precompiled_gateway HEADERS ${dsmsg_headers} <core/node/Gateway.h> DEPENDS Qt6::Core)
if(NOT DSMSG_MONITOR)
  return()
endif()
dsmsg_precompiled(dsmsg_precompiled_qml DEPENDS Qt6::Quick
  HEADERS ${dsmsg_headers} <QAbstractListModel> <QJsonArray> <QJsonDocument> <QJsonObject> <QPointer> <QQuickItem> <QTimer> <QUrl>
          <QVariant> <QtNetwork>)
