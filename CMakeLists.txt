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

# Under a sanitizer most code costs more to optimise than to run. These run six times slower without.
if(SANITIZE)
  set(FAILSIM_HOT_LIBRARIES cluster storage hypervisor sim history scenario)
  set_property(TARGET ${FAILSIM_HOT_LIBRARIES} APPEND PROPERTY COMPILE_OPTIONS -O1)
endif()

if(FAILSIM_JOIN_SOURCES)
  # GCC takes what a joined file includes for headers, and warns of anonymous namespaces in them.
  target_compile_options(project_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  failsim_precompile(product_headers)
  failsim_precompile(hot_headers)
  target_compile_options(hot_headers PRIVATE -O1)
  failsim_join_sources(${PROJECT_SOURCE_DIR})
endif()
