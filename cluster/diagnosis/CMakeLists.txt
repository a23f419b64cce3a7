target_sources(cluster PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/diagnosis.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/drain_report.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/infrastructure.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/reasons.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/roles.cc)
