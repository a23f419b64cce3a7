failsim_test(whatif_test
  SOURCES advice_test.cc cluster_file_test.cc csv_choice_test.cc csv_inventory_test.cc export_limits_test.cc
    hardware_yaml_test.cc prediction_test.cc played_test.cc
    assumptions_test.cc file_dependencies_test.cc night_test.cc question_test.cc dependencies_test.cc ../../../fuzz/cluster_file_fuzz.cc
  LIBS whatif_trial
  LABELS unit)
target_compile_definitions(whatif_test PRIVATE FAILSIM_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
