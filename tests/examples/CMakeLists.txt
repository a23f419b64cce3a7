# The examples of docs/how-to/testing.md, each run as its user would. tests/shipped/images runs container/.
foreach(example pytest go pester shell)
  add_test(NAME Example.${example} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${example}
    $<TARGET_FILE:failsim> ${PROJECT_BINARY_DIR}/tests/powershell/installed)
  set_tests_properties(Example.${example} PROPERTIES
    LABELS e2e COST 200 TIMEOUT 300 SKIP_RETURN_CODE 77)
endforeach()
