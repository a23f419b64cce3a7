# The account of a run: its facts, their judge, and what people read.
find_package(Boost 1.81 REQUIRED COMPONENTS json)

add_library(history STATIC
  answer.cc
  checker.cc
  coverage.cc
  handover_feed.cc
  hearing.cc
  history_reader.cc
  history_writer.cc
  judge.cc
  rules/failover_rules.cc
  rules/guest_rules.cc
  rules/handover_rules.cc
  rules/log_rules.cc
  rules/membership_rules.cc
  rules/migration_rules.cc
  rules/policy_rules.cc
  rules/resource_rules.cc
  rules/record_rules.cc
  verdict.cc)
target_link_libraries(history PUBLIC cluster Boost::json)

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
target_link_libraries(report PUBLIC history)
