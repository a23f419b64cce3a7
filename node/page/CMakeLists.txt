# The dashboard. The files of the page are compiled in, as a unit of their own.
set(files
  index.html page.css icon.svg actions.js bar.js classes.js connection.js detail.js dialog.js drains.js facts.js
  faults.js filter.js footer.js grid.js history.js incidents.js links.js listing.js main.js map.js menus.js
  migration_faults.js migrations.js news.js problems.js query.js state.js tables.js tabs.js timeline.js)
list(TRANSFORM files PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/files/)
list(APPEND files ${FAILSIM_ACCOUNT_FILES} ${PROJECT_SOURCE_DIR}/tools/check/report/page/lanes.js)
set(embedded ${CMAKE_CURRENT_BINARY_DIR}/files.cc)
add_custom_command(
  OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} "-DFILES=${files}" -DOUT=${embedded} -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS ${files} embed.cmake
  VERBATIM)

add_library(dashboard STATIC
  ${embedded}
  commands.cc
  control_client.cc
  control_routes.cc
  dashboard.cc
  feed.cc
  guest_survey.cc
  own_faults.cc
  process_backend.cc
  stream_view.cc
  tickets.cc)
# It is made of the interface, and the runtime serves it; both are in node_lib.
target_link_libraries(dashboard PUBLIC node_lib PRIVATE http_client web_socket)
target_link_libraries(node_lib PRIVATE dashboard)
