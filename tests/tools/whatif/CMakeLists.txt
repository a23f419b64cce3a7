failsim_test(whatif_test
  SOURCES cluster_file_test.cc outlook_test.cc played_test.cc ../../fuzz/cluster_file_fuzz.cc
  LIBS whatif_trial
  LABELS unit)
target_compile_definitions(whatif_test PRIVATE FAILSIM_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
