# The style sheet of all pages, and the renderer of accounts. The dashboard serves these files as they are, and other
# pages contain them.
set(style ${CMAKE_CURRENT_SOURCE_DIR}/shared.css)
set(scripts dom.js wording.js folding.js chart.js account.js)  # Each imports only those before it.
list(TRANSFORM scripts PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
set(FAILSIM_ACCOUNT_FILES ${style} ${scripts} PARENT_SCOPE)

set(embedded ${CMAKE_CURRENT_BINARY_DIR}/files.cc)
add_custom_command(
  OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} "-DSTYLE=${style}" "-DSCRIPTS=${scripts}" -DOUT=${embedded}
    -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS ${style} ${scripts} page.html embed.cmake
  VERBATIM)

add_library(incident_page STATIC ${embedded} ../page.cc)
target_link_libraries(incident_page PUBLIC cluster Boost::json project_options)
