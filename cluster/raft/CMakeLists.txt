target_sources(cluster PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/checksum.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/election.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/following.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/leading.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/log.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/raft.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/reconfiguring.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/restoring.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/snapshot.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/witnessing.cc)
