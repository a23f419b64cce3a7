target_sources(cluster PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/commands.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/form.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/typed.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/values.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/words.cc)
