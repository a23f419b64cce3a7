# Each test of dashboard_test.js is one of ctest.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS dashboard_test.js)
file(STRINGS dashboard_test.js heads REGEX "^  async [A-Z]")
foreach(head ${heads})
  string(REGEX MATCH "[A-Z][A-Za-z]*" name "${head}")
  add_test(NAME Dashboard.${name}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:failsim> dashboard_test.js ${name})
  set_tests_properties(Dashboard.${name} PROPERTIES LABELS e2e COST 200)
endforeach()
