find_program(BASH bash REQUIRED)

add_test(NAME Lint.PureCodeIsPureAndLayersPointDown
  COMMAND ${BASH} ${CMAKE_CURRENT_SOURCE_DIR}/lint.sh ${PROJECT_SOURCE_DIR})
add_test(NAME Lint.FindsWhatItIsFor
  COMMAND ${BASH} ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.sh ${CMAKE_CURRENT_SOURCE_DIR}/lint.sh)
add_test(NAME Lint.TheProductMakesNoPlantedMistake
  COMMAND ${BASH} ${CMAKE_CURRENT_SOURCE_DIR}/no_mistakes.sh ${PROJECT_SOURCE_DIR}/tests/planted/table.cc
    $<TARGET_FILE:failsim> $<TARGET_FILE:failsim-node>)
add_test(NAME Lint.TestNamesAreStable COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test_names.sh ${PROJECT_BINARY_DIR})
set_tests_properties(Lint.TestNamesAreStable Lint.PureCodeIsPureAndLayersPointDown Lint.FindsWhatItIsFor
  Lint.TheProductMakesNoPlantedMistake PROPERTIES LABELS unit)

add_test(NAME Setup.UsesCondaForgeWithoutApt COMMAND ${BASH} ${CMAKE_CURRENT_SOURCE_DIR}/setup_test.sh)
set_tests_properties(Setup.UsesCondaForgeWithoutApt PROPERTIES LABELS unit)

add_test(NAME Version.TagProjectAndChangelogAgree COMMAND ${PROJECT_SOURCE_DIR}/tools/dev/version)
add_test(NAME Version.AptOrdersCommitsAndReleases COMMAND ${BASH} ${CMAKE_CURRENT_SOURCE_DIR}/version_test.sh)
set_tests_properties(Version.TagProjectAndChangelogAgree PROPERTIES LABELS unit)
set_tests_properties(Version.AptOrdersCommitsAndReleases PROPERTIES LABELS "unit;extra" SKIP_RETURN_CODE 77)
