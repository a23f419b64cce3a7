cmake_minimum_required(VERSION 3.25)
project(failsim VERSION 0.1.0 DESCRIPTION "A failover cluster you can break" LANGUAGES CXX C)

include(cmake/options.cmake)
include(cmake/protobuf.cmake)
include(cmake/joined.cmake)

# The executables lie side by side: failsim starts the failsim-node next to it.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)

add_subdirectory(cluster)
add_subdirectory(storage)
add_subdirectory(node)
add_subdirectory(tools)
include(cmake/install.cmake)
# Part of somebody else's project, it brings its programs and no tests.
if(PROJECT_IS_TOP_LEVEL AND GTest_FOUND)
  enable_testing()
  add_subdirectory(tests)
elseif(PROJECT_IS_TOP_LEVEL)
  message(STATUS "No tests: GoogleTest is missing. `tools/setup tests` installs it.")
endif()

if(FAILSIM_JOIN_SOURCES)
  # GCC takes what a joined file includes for headers, and warns of anonymous namespaces in them.
  target_compile_options(project_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  failsim_precompile(product_headers)
  failsim_join_sources(${PROJECT_SOURCE_DIR})
endif()
