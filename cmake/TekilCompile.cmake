# How everything is compiled: one dialect, the same warnings, and no path of the machine in the objects.
# CMAKE_COMPILE_WARNING_AS_ERROR, which the developer presets and CI set, makes the warnings errors.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
# A version manager's launcher takes longer than the scripts, of which one runs for each target.
# Use this variable, not Python3::Interpreter: its path would change at the second configure, and cause a rebuild.
execute_process(COMMAND "${Python3_EXECUTABLE}" -c "import sys; print(sys.executable, end='')"
  OUTPUT_VARIABLE Python3_EXECUTABLE COMMAND_ERROR_IS_FATAL ANY)
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
set(CMAKE_CXX_FLAGS_RELEASE "-O2")
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O2 -g1")
set(CMAKE_CXX_FLAGS_DEBUG "-O1 -g1")

# With a warm ccache, linking and moc are nearly all of a build.
include(CheckLinkerFlag)
check_linker_flag(CXX -fuse-ld=mold TEKIL_HAS_MOLD)
if(TEKIL_HAS_MOLD)
  add_link_options(-fuse-ld=mold)
endif()
set(CMAKE_CXX_ARCHIVE_CREATE "<CMAKE_AR> qcsT <TARGET> <OBJECTS>")
set(CMAKE_CXX_ARCHIVE_FINISH "")

add_library(tekil_options INTERFACE)
target_compile_options(tekil_options INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wimplicit-fallthrough -Wswitch
  -ffile-prefix-map=${CMAKE_SOURCE_DIR}=. -ffile-prefix-map=${CMAKE_BINARY_DIR}=build
  -fno-math-errno -pthread)
# A switch that misses an enumerator, such as a new kind of operation, is an error in every build.
if(NOT CMAKE_COMPILE_WARNING_AS_ERROR)
  target_compile_options(tekil_options INTERFACE -Werror=switch)
endif()
# libstdc++ turns these off around its string code, but GCC loses such pragmas in a precompiled header.
target_compile_options(tekil_options INTERFACE
  "$<$<CXX_COMPILER_ID:GNU>:-Wno-array-bounds;-Wno-stringop-overflow;-Wno-stringop-overread>")
# GCC collects its garbage from 128 MB on, which a precompiled header alone exceeds. That took a tenth of the time.
target_compile_options(tekil_options INTERFACE "$<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=786432>")
target_include_directories(tekil_options INTERFACE "${CMAKE_SOURCE_DIR}" "${CMAKE_BINARY_DIR}/generated")
target_compile_definitions(tekil_options INTERFACE
  BOOST_ASIO_SEPARATE_COMPILATION BOOST_BEAST_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED
  _FILE_OFFSET_BITS=64 SPDLOG_COMPILED_LIB QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_FOREACH QT_NO_KEYWORDS)
# A header rather than a flag, so that a new version recompiles only the sources that show it.
file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/generated/tekil_version.h"
  CONTENT "#pragma once\n#define TEKIL_VERSION \"${PROJECT_VERSION}\"\n")
if(TEKIL_ASSERTIONS)
  target_compile_definitions(tekil_options INTERFACE _GLIBCXX_ASSERTIONS)
endif()
if(TEKIL_SANITIZE)
  target_compile_options(tekil_options INTERFACE -fsanitize=${TEKIL_SANITIZE} -fno-omit-frame-pointer
    -fno-sanitize-recover=all -Wno-maybe-uninitialized)
  target_link_options(tekil_options INTERFACE -fsanitize=${TEKIL_SANITIZE})
  # ThreadSanitizer sees no fences, and Asio has some around each handler; the locks of its scheduler order the same.
  if(TEKIL_SANITIZE STREQUAL "thread")
    target_compile_options(tekil_options INTERFACE -Wno-tsan)
  else()
    # With both runtimes as shared libraries, UBSan ignores log_path.
    target_link_options(tekil_options INTERFACE -static-libasan -static-libubsan)
  endif()
endif()

# tekil_precompile(<name> HEADERS <header…> LIBRARIES <library…>): headers that most sources of a layer include, compiled
# once. Only other projects' headers belong here; clang-tidy reads the sources without them.
function(tekil_precompile name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "HEADERS;LIBRARIES")
  file(CONFIGURE OUTPUT "${name}.cpp" CONTENT "")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL "${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp")
  set_target_properties(${name} PROPERTIES AUTOMOC OFF)
  target_link_libraries(${name} PRIVATE tekil_options ${arg_LIBRARIES})
  list(APPEND arg_HEADERS algorithm array atomic charconv chrono condition_variable deque filesystem fstream functional
    map memory mutex optional random set span sstream thread unordered_map variant)
  list(TRANSFORM arg_HEADERS REPLACE ".+" "<\\0>")
  target_precompile_headers(${name} PRIVATE ${arg_HEADERS})
  # GCC's output differs between clones, so ccache identifies the header by this file instead (CCACHE_PCH_EXTSUM).
  file(TIMESTAMP "${Qt6_CONFIG}" qt_build UTC)
  file(SHA256 "${CMAKE_SOURCE_DIR}/cmake/logging_pch.h" logging)
  file(CONFIGURE OUTPUT "CMakeFiles/${name}.dir/cmake_pch.hxx.gch.sum"
    CONTENT "${arg_HEADERS} ${Qt6_VERSION} ${qt_build} ${spdlog_VERSION} ${CLI11_VERSION} ${logging}")
endfunction()

# tekil_optimize_less(<target…>): for code that spends its time in Qt or waiting. -Og compiles it in 60% of the time.
# Name its precompiled header too, because GCC 14 refuses one of another level.
function(tekil_optimize_less)
  if(TEKIL_QUICK_BUILD)
    set_property(TARGET ${ARGN} APPEND PROPERTY COMPILE_OPTIONS -Og "$<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>")
  endif()
endfunction()

# tekil_sources(<target> <absolute path…>): adds sources, which with TEKIL_UNITY are compiled several at a time.
# It sets TEKIL_UNITS to the files that group them. A second call for one target needs a TEKIL_SOURCE_GROUP.
function(tekil_sources target)
  target_sources(${target} PRIVATE ${ARGN})
  set_target_properties(${target} PROPERTIES AUTOMOC_EXECUTABLE "${CMAKE_BINARY_DIR}/moc")
  set(TEKIL_UNITS "" PARENT_SCOPE)
  if(NOT TEKIL_UNITY)
    return()
  endif()
  # Each build configures again, so the script runs only if the list of sources or a file that it read has changed.
  set(directory "${CMAKE_BINARY_DIR}/unity/${target}${TEKIL_SOURCE_GROUP}")
  file(CONFIGURE OUTPUT "${directory}/sources" CONTENT "${ARGN}")
  set(inputs "")
  if(EXISTS "${directory}/inputs")
    file(READ "${directory}/inputs" inputs)
  endif()
  foreach(input "${directory}/sources" ${inputs})
    if("${input}" IS_NEWER_THAN "${directory}/inputs")
      execute_process(COMMAND_ERROR_IS_FATAL ANY
        COMMAND "${Python3_EXECUTABLE}" -BS "${CMAKE_SOURCE_DIR}/cmake/unity.py" "${CMAKE_SOURCE_DIR}" "${directory}" ${ARGN})
      break()
    endif()
  endforeach()
  file(READ "${directory}/compiled" units)
  set(grouped ${ARGN})
  list(REMOVE_ITEM grouped ${units})
  list(REMOVE_ITEM units ${ARGN})
  # The grouped sources stay in the target, because AUTOMOC finds their headers through them.
  set_source_files_properties(${grouped} PROPERTIES HEADER_FILE_ONLY ON)
  # GCC takes an included source for a header, where a class may not use a type of the anonymous namespace.
  set_source_files_properties(${units} PROPERTIES SKIP_AUTOGEN ON
    COMPILE_OPTIONS $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  target_sources(${target} PRIVATE ${units})
  set(TEKIL_UNITS ${units} PARENT_SCOPE)
endfunction()

# tekil_room(<target> <folder> [libraries…] [OPTIMIZED <folder>]): a library of every .cpp in the folder and below it.
# tekil_optimize_less leaves out the subfolder OPTIMIZED, whose code handles millions of rows.
function(tekil_room target folder)
  cmake_parse_arguments(PARSE_ARGV 2 arg "" OPTIMIZED "")
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/${folder}/*.cpp")
  add_library(${target} STATIC)
  if(arg_OPTIMIZED AND TEKIL_QUICK_BUILD)
    file(GLOB_RECURSE optimized "${CMAKE_SOURCE_DIR}/${arg_OPTIMIZED}/*.cpp")
    list(REMOVE_ITEM sources ${optimized})
    block()
      set(TEKIL_SOURCE_GROUP _optimized)
      tekil_sources(${target} ${optimized})
      set_property(SOURCE ${optimized} ${TEKIL_UNITS} APPEND PROPERTY COMPILE_OPTIONS -O2)
      set_property(SOURCE ${optimized} ${TEKIL_UNITS} PROPERTY SKIP_PRECOMPILE_HEADERS ON)
    endblock()
  endif()
  tekil_sources(${target} ${sources})
  target_link_libraries(${target} PUBLIC tekil_options ${arg_UNPARSED_ARGUMENTS})
  if(TEKIL_PRECOMPILED)
    target_precompile_headers(${target} REUSE_FROM ${TEKIL_PRECOMPILED})
  endif()
endfunction()
