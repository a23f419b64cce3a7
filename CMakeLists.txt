cmake_minimum_required(VERSION 3.25)
project(failsim VERSION 1.0.0 DESCRIPTION "A failover cluster you can break" LANGUAGES CXX C)

include(cmake/options.cmake)
include(cmake/hardening.cmake)
include(cmake/protobuf.cmake)
include(cmake/compile.cmake)

# The executables lie side by side: failsim starts the failsim-node next to it.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)

# The programs find their data files as they do in an installation.
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/share/failsim)
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/tests/scenarios ${PROJECT_BINARY_DIR}/share/failsim/scenarios SYMBOLIC)
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/tools/analysis/sweep/overrides ${PROJECT_BINARY_DIR}/share/failsim/sweep SYMBOLIC)
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/tools/python ${PROJECT_BINARY_DIR}/share/failsim/python SYMBOLIC)
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/tools/windows/install-powershell
  ${PROJECT_BINARY_DIR}/share/failsim/install-powershell SYMBOLIC)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/share/doc/failsim)
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/tests/examples ${PROJECT_BINARY_DIR}/share/doc/failsim/examples SYMBOLIC)

add_subdirectory(cluster)
add_subdirectory(storage)
add_subdirectory(node)
add_subdirectory(tools)
include(cmake/install.cmake)
option(FAILSIM_BUILD_TESTS "Build failsim's own tests" ${PROJECT_IS_TOP_LEVEL})
if(FAILSIM_BUILD_TESTS AND GTest_FOUND)
  enable_testing()
  add_subdirectory(tests)
elseif(FAILSIM_BUILD_TESTS)
  message(STATUS "No tests: GoogleTest is missing. `tools/setup tests/googletest` installs it.")
endif()

# The code whose speed matters: the core, storage, the data path of writes and migrations, the simulator, and what
# the benchmarks measure with.
set(FAILSIM_HOT_LIBRARIES cluster model storage asio guard hypervisor volume_lib http_routes node_lib guest invariants
  history sim yaml_files cluster_file scenario whatif bench_lib benchmarks)
failsim_configure_compilation()
