set_directory_properties(PROPERTIES LABELS extra)

# This program skips on purpose, so only self_test.py runs it.
add_executable(skipping_sample sample.cc)
target_link_libraries(skipping_sample PRIVATE project_options GTest::gtest GTest::gtest_main)

add_test(NAME Skips.AreCountedNamedAndJudged
  COMMAND ${run_or_skip} python3 ${CMAKE_CURRENT_SOURCE_DIR}/self_test.py $<TARGET_FILE:skipping_sample>)
set_tests_properties(Skips.AreCountedNamedAndJudged PROPERTIES LABELS unit SKIP_RETURN_CODE 77)
