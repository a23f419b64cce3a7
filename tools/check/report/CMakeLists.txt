# The page is written as it is served, and compiled in: a report needs nothing but itself.
set(page ${CMAKE_CURRENT_SOURCE_DIR}/page)
set(embedded ${CMAKE_CURRENT_BINARY_DIR}/page_files.cc)
add_custom_command(
  OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} -DPAGE=${page} -DOUT=${embedded}
    -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS
    ${page}/page.html ${page}/page.css ${page}/model.js ${page}/draw.js ${page}/side.js
    ${page}/lanes.js ${page}/main.js embed.cmake
  VERBATIM)

add_library(report STATIC
  ${embedded}
  junit.cc
  page.cc
  run_directory.cc
  run_recorder.cc
  timeline.cc
  trace_file.cc)
target_link_libraries(report PUBLIC history incident_page)
