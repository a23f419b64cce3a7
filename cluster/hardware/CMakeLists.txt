target_sources(cluster PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/hardware.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/passive_settings.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/stored_json.cc)
