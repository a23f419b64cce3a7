# The renderer of accounts. The dashboard serves its files as they are, and other pages contain them.
set(styles colours.css account.css)
set(scripts dom.js wording.js folding.js chart.js account.js)  # Each imports only those before it.
list(TRANSFORM styles PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
list(TRANSFORM scripts PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
set(FAILSIM_ACCOUNT_FILES ${styles} ${scripts} PARENT_SCOPE)

set(embedded ${CMAKE_CURRENT_BINARY_DIR}/files.cc)
add_custom_command(
  OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} "-DSTYLES=${styles}" "-DSCRIPTS=${scripts}" -DOUT=${embedded}
    -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS ${styles} ${scripts} page.html embed.cmake
  VERBATIM)

add_library(incident_page STATIC ${embedded} ../page.cc)
target_link_libraries(incident_page PUBLIC cluster Boost::json project_options)
