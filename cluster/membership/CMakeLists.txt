target_sources(cluster PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/connected_set.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/failure_detector.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/known_processes.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/lease.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/quorum_gaps.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/quorum_view.cc)
