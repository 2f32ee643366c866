# SPDX-License-Identifier: GPL-3.0-or-later
#
# The toolchain that builds for ARM64 on another machine: Debian's cross compiler, the libraries that
# packaging/scripts/packaging/sysroot.sh has unpacked, and this machine's tools of Qt.

set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(CMAKE_CXX_COMPILER aarch64-linux-gnu-g++)
get_filename_component(CMAKE_SYSROOT ${CMAKE_CURRENT_LIST_DIR}/../../build/sysroot-arm64 ABSOLUTE)
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
foreach(kind LIBRARY INCLUDE PACKAGE)
  set(CMAKE_FIND_ROOT_PATH_MODE_${kind} ONLY)
endforeach()
set(ENV{PKG_CONFIG_SYSROOT_DIR} ${CMAKE_SYSROOT})
set(ENV{PKG_CONFIG_LIBDIR} ${CMAKE_SYSROOT}/usr/lib/aarch64-linux-gnu/pkgconfig:${CMAKE_SYSROOT}/usr/share/pkgconfig)
set(CMAKE_SKIP_RPATH ON)

file(GLOB dsmsg_host_qt /usr/lib/*/cmake/Qt6HostInfo)
cmake_path(GET dsmsg_host_qt PARENT_PATH dsmsg_host_qt)
set(QT_HOST_PATH /usr CACHE PATH "")
set(QT_HOST_PATH_CMAKE_DIR ${dsmsg_host_qt} CACHE PATH "")
set(Qt6HostInfo_DIR ${dsmsg_host_qt}/Qt6HostInfo CACHE PATH "")

# Named in each command, so that the kernel need not know the emulator. The processor is that of a Raspberry Pi 4.
set(CMAKE_CROSSCOMPILING_EMULATOR qemu-aarch64-static -cpu cortex-a72 -L ${CMAKE_SYSROOT}
  -E QT_PLUGIN_PATH=${CMAKE_SYSROOT}/usr/lib/aarch64-linux-gnu/qt6/plugins)
