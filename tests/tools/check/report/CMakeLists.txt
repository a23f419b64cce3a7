# Histories, their judge, and reports.
failsim_test(report_test
  SOURCES history_fuzz_test.cc history_test.cc judge_test.cc report_test.cc ${PROJECT_SOURCE_DIR}/tests/fuzz/history_fuzz.cc
  LIBS report explore story
  LABELS unit)

# The page's model runs without a browser.
add_test(NAME ReportPage.SaysWhatHoldsAtAMoment
  COMMAND ${run_or_skip} node ${CMAKE_CURRENT_SOURCE_DIR}/page_test.js
    ${PROJECT_SOURCE_DIR}/tools/check/report/page/model.js)
set_tests_properties(ReportPage.SaysWhatHoldsAtAMoment PROPERTIES LABELS "unit;extra" SKIP_RETURN_CODE 77)
