# SPDX-License-Identifier: MIT
#
# A program that uses the installed client library and nothing else of dsmsg:
#   cmake --install build/release --component client --prefix /opt/dsmsg
#   cmake -S examples/subscribe-and-send -B build/example -DCMAKE_PREFIX_PATH=/opt/dsmsg && cmake --build build/example
cmake_minimum_required(VERSION 3.25...4.4)
project(subscribe-and-send LANGUAGES CXX)

find_package(dsmsg 0.1 REQUIRED)
add_executable(subscribe-and-send main.cpp)
target_link_libraries(subscribe-and-send PRIVATE dsmsg::Client)
