target_sources(cluster PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/catalog.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/event_data.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/local_event.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/local_watch.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/node_log.cc)
