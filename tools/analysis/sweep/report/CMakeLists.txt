set(embedded ${CMAKE_CURRENT_BINARY_DIR}/style.cc)
add_custom_command(
  OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} -DOUT=${embedded} -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS page.css embed.cmake
  VERBATIM)

add_library(sweep_style STATIC ${embedded})
target_link_libraries(sweep_style PRIVATE cluster project_options)
