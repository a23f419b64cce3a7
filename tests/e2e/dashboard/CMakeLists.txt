set_directory_properties(PROPERTIES LABELS extra)

# Each test of dashboard_test.js is one of ctest.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS dashboard_test.js)
file(STRINGS dashboard_test.js heads REGEX "^  async [A-Z]")
# The longest tests belong to the deep run.
set(long_tests "^(WhatIsDoneOnThePage|SitesNetworks|SeveralVms|TheCardSuspends|ProblemsAndDrains|ALargeCluster|AnActionSays|VirtualClusters|ARecording|EveryPage|NothingIsCutOff|ThePageLeaves)")
foreach(head ${heads})
  string(REGEX MATCH "[A-Z][A-Za-z]*" name "${head}")
  set(test Dashboard.${name})
  if(name MATCHES "${long_tests}")
    set(test Deep/${test})
  endif()
  add_test(NAME ${test}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:failsim> dashboard_test.js ${name})
  set_tests_properties(${test} PROPERTIES LABELS e2e COST 200 SKIP_RETURN_CODE 77)
endforeach()

add_test(NAME Dashboard.Source
  COMMAND bash -c [[source ../../skips/needs.sh && needs node && node source_test.js "$0"]]
    ${PROJECT_BINARY_DIR}/installed/openapi.json
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
# ctest does not give the label of this folder to a test with another working directory.
set_tests_properties(Dashboard.Source PROPERTIES LABELS "unit;extra" SKIP_RETURN_CODE 77)
