# SPDX-License-Identifier: GPL-3.0-or-later
#
# Compiles many sources as one unit. Most of the time that a source takes goes to what its headers instantiate, which a unit does once.
# CMake's own unity files name their sources by absolute paths, so that ccache would not know them again in another clone.

set(DSMSG_BATCH 64 CACHE STRING
  "How many sources are compiled as one: 64 for the quickest full build, 8 for daily work, 1 finds an include that a neighbour had")

# dsmsg_merge(<target> [BATCH n] [APART file ...] [COLD file ...]): also of the sources that the folder adds later. APART are compiled
# alone, for example because another source has one of their names for something else. COLD: see dsmsg_cold. BATCH lowers DSMSG_BATCH.
# In a full build it may also raise it, to spare a small last unit: that repeats the inline functions, and inlines without a limit.
function(dsmsg_merge target)
  cmake_parse_arguments(ARG "" "BATCH" "APART;COLD" ${ARGN})
  # All but empty, because a source includes what moc makes of its header; to read the headers for it takes a second.
  set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/${target}_autogen/mocs_compilation.cpp
    PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
  if(NOT ARG_BATCH OR (ARG_BATCH GREATER DSMSG_BATCH AND DSMSG_BATCH LESS 64))
    set(ARG_BATCH ${DSMSG_BATCH})
  endif()
  target_sources(${target} PRIVATE ${ARG_COLD})
  if(ARG_BATCH GREATER 1)
    set_source_files_properties(${ARG_APART} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    set_source_files_properties(${ARG_COLD} PROPERTIES DSMSG_COLD ON)
    # GCC takes an unnamed namespace in an included source for one in a header.
    target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
    cmake_language(EVAL CODE "cmake_language(DEFER CALL dsmsg_add_units ${target} ${ARG_BATCH})")
  endif()
endfunction()

function(dsmsg_add_units target batch)
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  list(REMOVE_DUPLICATES sources)
  set(unit)
  set(cold)
  foreach(source IN LISTS sources)
    cmake_path(ABSOLUTE_PATH source)
    cmake_path(IS_PREFIX CMAKE_BINARY_DIR ${source} generated)
    get_source_file_property(apart ${source} SKIP_UNITY_BUILD_INCLUSION)
    get_source_file_property(is_cold ${source} DSMSG_COLD)
    if(generated OR apart)
      continue()
    elseif(is_cold) # in every preset, so that names which clash in one build clash in all
      list(APPEND cold ${source})
    else()
      list(APPEND unit ${source})
    endif()
  endforeach()

  foreach(kind unit cold)
    set(number 0)
    while(${kind})
      # A small last unit joins the one before it: alone, it would repeat the inline functions.
      list(LENGTH ${kind} left)
      math(EXPR most "${batch} + ${batch} / 4")
      if(left GREATER most)
        set(left ${batch})
      endif()
      list(SUBLIST ${kind} 0 ${left} merged)
      list(REMOVE_ITEM ${kind} ${merged})
      set(text "")
      foreach(source IN LISTS merged)
        cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${CMAKE_SOURCE_DIR})
        string(APPEND text "#include \"${source}\"\n")
      endforeach()
      set(file ${CMAKE_CURRENT_BINARY_DIR}/${target}_${kind}_${number}.cpp)
      file(CONFIGURE OUTPUT ${file} CONTENT "${text}" @ONLY)
      target_sources(${target} PRIVATE ${file})
      set_source_files_properties(${merged} PROPERTIES HEADER_FILE_ONLY ON)
      set_source_files_properties(${file} PROPERTIES SKIP_AUTOGEN ON COMPILE_OPTIONS "${dsmsg_${kind}_options}")
      math(EXPR number "${number} + 1")
    endwhile()
  endforeach()
endfunction()
