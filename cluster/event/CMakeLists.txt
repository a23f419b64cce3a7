target_sources(cluster PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/event_record.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/reasons.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sentence.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/sentence_table.cc)
