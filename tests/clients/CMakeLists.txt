# One test with one cluster: starting PowerShell costs more than most of what is asked of it.
add_test(NAME Clients COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:failsim>
  ${PROJECT_BINARY_DIR}/tests/powershell/installed)
# `run` limits the time of each of its tests. Their sum depends on the machine and on what runs beside them.
set_tests_properties(Clients PROPERTIES LABELS e2e COST 300 TIMEOUT 3000)
