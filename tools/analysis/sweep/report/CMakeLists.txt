# Every page of a sweep contains these style sheets.
set(styles ${PROJECT_SOURCE_DIR}/node/incident/page/colours.css ${CMAKE_CURRENT_SOURCE_DIR}/page.css)
set(embedded ${CMAKE_CURRENT_BINARY_DIR}/style.cc)
add_custom_command(
  OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} "-DSTYLES=${styles}" -DOUT=${embedded} -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS ${styles} embed.cmake
  VERBATIM)

add_library(sweep_style STATIC ${embedded})
target_link_libraries(sweep_style PRIVATE cluster project_options)
