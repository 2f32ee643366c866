# SPDX-License-Identifier: MIT
#
# A program of two workers that uses the installed client library, built as subscribe-and-send is.
cmake_minimum_required(VERSION 3.25...4.4)
project(two-stages LANGUAGES CXX)

find_package(dsmsg 1.0 REQUIRED)
add_executable(two-stages main.cpp)
target_link_libraries(two-stages PRIVATE dsmsg::Client)
