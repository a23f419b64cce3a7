target_sources(cluster PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/event_record.cc)
