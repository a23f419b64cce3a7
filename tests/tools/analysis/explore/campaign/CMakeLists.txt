# The scripts of a campaign, without a scheduler. tests/shipped runs them on Slurm and for Kubernetes.
find_program(BASH bash REQUIRED)

add_test(NAME Campaign.AnIndexedJobRunsEveryPart
  COMMAND ${BASH} ${CMAKE_CURRENT_SOURCE_DIR}/kubernetes_test.sh
    $<TARGET_FILE:failsim> ${PROJECT_SOURCE_DIR}/tools/analysis/explore/campaign)
set_tests_properties(Campaign.AnIndexedJobRunsEveryPart PROPERTIES LABELS unit TIMEOUT 120)
