# One test, in one process: starting PowerShell costs more than most of what it runs.
add_test(NAME PowerShell
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:failsim> ${CMAKE_CURRENT_BINARY_DIR}/installed)
# `run` limits the time of each of its tests. Their sum depends on the machine and on what runs beside them.
set_tests_properties(PowerShell PROPERTIES
  LABELS e2e COST 300 TIMEOUT 3000 SKIP_RETURN_CODE 77)
