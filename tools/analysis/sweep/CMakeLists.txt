# The fault sweep: runs a user's command once for each of its requests and each fault.
add_library(sweep STATIC
  cases.cc
  checks.cc
  end_state.cc
  host_protection.cc
  interceptor.cc
  process_tree.cc
  report.cc
  report_page.cc
  request.cc
  run_faults.cc
  runner.cc
  sweep.cc)
target_link_libraries(sweep PUBLIC watch report)
