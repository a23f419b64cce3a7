# The pure core: no clock, thread, socket, disk or random device below this line.
add_library(cluster STATIC effects_hash.cc)
target_link_libraries(cluster PUBLIC project_options PRIVATE ${ISAL} ${UTF8PROC} Boost::json)
failsim_proto(cluster
  cluster/proto/argument_options.proto
  cluster/proto/raft.proto
  cluster/proto/state.proto
  cluster/proto/hardware.proto
  cluster/proto/guest.proto
  cluster/proto/command.proto
  cluster/proto/message.proto)

foreach(part base event request vm property hardware state apply planner raft membership migration leader fault
    diagnosis member windows_log wire)
  add_subdirectory(${part})
endforeach()

# Every source, headers included: what a recording was made by (core_fingerprint.h).
file(GLOB_RECURSE core_sources CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} *.h *.cc *.inc *.proto)
list(TRANSFORM core_sources PREPEND ${PROJECT_SOURCE_DIR}/ OUTPUT_VARIABLE core_paths)
add_custom_command(
  OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/core_fingerprint.cc
  COMMAND ${CMAKE_COMMAND} -D ROOT=${PROJECT_SOURCE_DIR} -D "SOURCES=${core_sources}"
    -D OUTPUT=${CMAKE_CURRENT_BINARY_DIR}/core_fingerprint.cc
    -P ${PROJECT_SOURCE_DIR}/cmake/core_fingerprint.cmake
  DEPENDS ${core_paths} ${PROJECT_SOURCE_DIR}/cmake/core_fingerprint.cmake
  VERBATIM)
target_sources(cluster PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/core_fingerprint.cc)
# It changes with every source, so it is compiled apart.
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/core_fingerprint.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
