# A migration disturbed at every moment in every way.
failsim_test(matrix_test
  SOURCES matrix_test.cc
  LIBS matrix
  COST 100
  LABELS sim)
target_compile_definitions(matrix_test PRIVATE
  FAILSIM_OUTCOMES_PAGE="${PROJECT_SOURCE_DIR}/docs/reference/migration-outcomes.md")
