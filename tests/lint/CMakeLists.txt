find_program(BASH bash REQUIRED)

add_test(NAME Lint.PureCodeIsPureAndLayersPointDown
  COMMAND ${BASH} ${CMAKE_CURRENT_SOURCE_DIR}/lint.sh ${PROJECT_SOURCE_DIR})
add_test(NAME Lint.FindsWhatItIsFor
  COMMAND ${BASH} ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.sh ${CMAKE_CURRENT_SOURCE_DIR}/lint.sh)
add_test(NAME Lint.TheProductMakesNoPlantedMistake
  COMMAND ${BASH} ${CMAKE_CURRENT_SOURCE_DIR}/no_mistakes.sh ${PROJECT_SOURCE_DIR}/tests/planted/table.cc
    $<TARGET_FILE:failsim> $<TARGET_FILE:failsim-node>)
set_tests_properties(Lint.PureCodeIsPureAndLayersPointDown Lint.FindsWhatItIsFor
  Lint.TheProductMakesNoPlantedMistake PROPERTIES LABELS unit)
