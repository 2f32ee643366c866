# SPDX-License-Identifier: GPL-3.0-or-later
#
# A QML module as a static library, its types and files inside the program.

option(DSMSG_QML_COMPILE "Compile the QML files to bytecode ahead of time: a faster start, a build that takes minutes longer" OFF)

# Qt copies each QML file by a cmake of its own, when it configures and when it builds: a tenth of a second, 400 times. In its place
# this finds them copied (dsmsg_qml_module), copies when it builds, and leaves everything else to cmake.
file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/copying-cmake @ONLY CONTENT [[
#!/bin/sh
case "$#$1$2$3" in
    4-Ecopy_if_different*.qml) [ -e "$4" ] || cp "$3" "$4" ;;
    4-Ecopy*.qml) cp "$3" "$4" ;;
    *) exec "@CMAKE_COMMAND@" "$@" ;;
esac
]])
file(CHMOD ${CMAKE_BINARY_DIR}/copying-cmake PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)

# dsmsg_qml_module(<target> URI <uri> [SOURCES ...] [QML_FILES ...] [SINGLETONS ...] [DEPENDS ...] [IMPORTS ...]):
# the QML module <uri>, for a program that links <target> and <target>plugin. SINGLETONS are QML files too. IMPORTS: modules that
# its QML files import, for qmllint.
function(dsmsg_qml_module target)
  cmake_parse_arguments(ARG "" "URI" "SOURCES;QML_FILES;SINGLETONS;DEPENDS;IMPORTS" ${ARGN})
  # Before the module is made, or its qmldir does not say so.
  set_source_files_properties(${ARG_SINGLETONS} PROPERTIES QT_QML_SINGLETON_TYPE TRUE)
  set(compile NO_CACHEGEN)
  if(DSMSG_QML_COMPILE)
    set(compile)
  endif()
  string(REPLACE . / folder ${ARG_URI})
  foreach(file IN LISTS ARG_QML_FILES ARG_SINGLETONS)
    set(copy ${CMAKE_BINARY_DIR}/qml/${folder}/${file})
    cmake_path(GET copy PARENT_PATH copies)
    file(MAKE_DIRECTORY ${copies})
    file(COPY_FILE ${CMAKE_CURRENT_SOURCE_DIR}/${file} ${copy} ONLY_IF_DIFFERENT)
  endforeach()
  set(CMAKE_COMMAND ${CMAKE_BINARY_DIR}/copying-cmake)
  qt_add_qml_module(${target} STATIC ${compile}
    URI ${ARG_URI} VERSION 1.0
    RESOURCE_PREFIX /qt/qml
    OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/qml/${folder}
    IMPORT_PATH ${CMAKE_BINARY_DIR}/qml
    DEPENDENCIES QtQuick
    IMPORTS ${ARG_IMPORTS}
    SOURCES ${ARG_SOURCES}
    QML_FILES ${ARG_QML_FILES} ${ARG_SINGLETONS})
  if(DSMSG_QML_COMPILE)
    # No C++ from QML: the tests run bytecode, and the compiler of Qt 6.4 crashes on some valid files.
    set_target_properties(${target} PROPERTIES QT_QMLCACHEGEN_ARGUMENTS --only-bytecode)
    # Nobody writes what Qt makes of QML files, and nobody can mend its warnings.
    get_target_property(generated ${target} SOURCES)
    list(FILTER generated INCLUDE REGEX "/qmlcache/")
    set_source_files_properties(${generated} PROPERTIES COMPILE_OPTIONS -w)
  endif()
  target_link_libraries(${target} PUBLIC dsmsg_compile Qt6::Quick ${ARG_DEPENDS})
  if(ARG_SOURCES)
    dsmsg_reuse_headers(${target} dsmsg_precompiled_qml)
    dsmsg_merge(${target})
    # Here it holds what moc makes of every header.
    set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/${target}_autogen/mocs_compilation.cpp
      PROPERTIES SKIP_PRECOMPILE_HEADERS OFF)
  endif()
  # The generated registration includes the headers of C++ types by their file names.
  foreach(source IN LISTS ARG_SOURCES)
    get_filename_component(directory ${CMAKE_CURRENT_SOURCE_DIR}/${source} DIRECTORY)
    list(APPEND directories ${directory})
  endforeach()
  list(REMOVE_DUPLICATES directories)
  target_include_directories(${target} PRIVATE ${directories})
endfunction()
