# One interface target carries the language level and the warnings of all our code.
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

# Without a build type, failsim is optimised. The build type is left alone, because it may be another project's.
add_compile_options("$<$<CONFIG:>:-O2;-fno-plt>")
# The assertions check the safety rules, and the simulation reports a failed one as a bug, so every build keeps them.
add_compile_options(-UNDEBUG)

# Clang 14 does not end the temporaries of a statement that calls a consteval function, and so loses
# events of record: cluster/apply/change.h writes each when its builder ends.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 19)
  message(FATAL_ERROR "Clang before 19 is not known to compile failsim rightly: use GCC, or clang++-19.")
endif()

option(WERROR "Treat warnings as errors (CI turns it on; a newer compiler then breaks nobody)" OFF)
set(SANITIZE "" CACHE STRING "Comma-separated sanitizers, for example address,undefined")

add_library(project_options INTERFACE)
target_include_directories(project_options INTERFACE ${PROJECT_SOURCE_DIR})
target_include_directories(project_options SYSTEM INTERFACE ${PROJECT_BINARY_DIR}/generated)
target_compile_definitions(project_options INTERFACE FAILSIM_VERSION="${PROJECT_VERSION}"
  BOOST_ASIO_SEPARATE_COMPILATION)  # see node/base/asio.cc
target_compile_options(project_options INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion
  -Wnon-virtual-dtor -Woverloaded-virtual -Wold-style-cast -Wimplicit-fallthrough)
# Clang tells of what stable_sort uses inside GCC 12's library; GCC's own builds have the warning.
target_compile_options(project_options INTERFACE $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>)
if(WERROR)
  target_compile_options(project_options INTERFACE -Werror)
endif()

if(SANITIZE)
  add_compile_options(-fsanitize=${SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${SANITIZE})
  if(SANITIZE MATCHES "undefined")
    add_compile_definitions(FAILSIM_SANITIZE_UNDEFINED)
    add_compile_options($<$<COMPILE_LANG_AND_ID:CXX,Clang>:-fsanitize-ignorelist=${CMAKE_CURRENT_LIST_DIR}/sanitizer-ignorelist.txt>)
  endif()
  # Asio has fences in its headers; around them are locks, which the sanitizer understands.
  if(SANITIZE MATCHES "thread" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_compile_options(-Wno-tsan)
  endif()
endif()

find_program(LLD ld.lld)
if(LLD)
  add_link_options(-fuse-ld=lld)
endif()

# Clang spends much of its time allocating. It is faster with the allocator that the programs use, and with huge pages.
find_library(MIMALLOC mimalloc)
if(MIMALLOC AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER env LD_PRELOAD=${MIMALLOC} MIMALLOC_LARGE_OS_PAGES=1)
endif()

find_program(CCACHE ccache)
if(CCACHE)
  # These settings let it cache sources that use a precompiled header. Its keys contain absolute paths, so a
  # fresh clone finds the cached objects only if it is at the same path.
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER} env CCACHE_SLOPPINESS=pch_defines,time_macros
    CCACHE_DEPEND=1 ${CCACHE})
  add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=
    "$<IF:$<CXX_COMPILER_ID:GNU>,-fpch-preprocess,SHELL:-Xclang -fno-pch-timestamp>")
endif()

# Found here, once, because an imported target is visible only below the folder that found it.
find_package(Threads REQUIRED)
find_package(Boost 1.81 CONFIG REQUIRED COMPONENTS json)
find_package(RocksDB REQUIRED)
find_package(OpenSSL 3 REQUIRED COMPONENTS Crypto SSL)
find_package(CLI11 REQUIRED)
find_package(GTest)
find_package(yaml-cpp 0.7 REQUIRED)
find_library(ISAL isal REQUIRED)
find_library(ZSTD zstd REQUIRED)
find_library(UTF8PROC utf8proc REQUIRED)
# What the programs allocate with: a third more writes a second than with the C library's. A sanitizer
# brings its own.
add_library(allocator INTERFACE)
if(MIMALLOC AND NOT SANITIZE)
  target_link_libraries(allocator INTERFACE ${MIMALLOC})
endif()
include(GoogleTest)
