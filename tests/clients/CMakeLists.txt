# One test with one cluster: starting PowerShell costs more than most of what is asked of it.
add_test(NAME Clients COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:failsim>
  ${PROJECT_BINARY_DIR}/tests/powershell/installed)
set_tests_properties(Clients PROPERTIES LABELS e2e COST 300 TIMEOUT 900)
