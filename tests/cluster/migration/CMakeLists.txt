failsim_test(precopy_test SOURCES precopy_test.cc LIBS cluster LABELS unit threads)
failsim_test(precopy_policy_test
  SOURCES
    convergence_test.cc
    dirty_model_test.cc
    dirty_watch_test.cc
    forecast_test.cc
    post_copy_test.cc
    precopy_policy_test.cc
    transfer_model_test.cc
    transfer_rate_test.cc
  LIBS cluster
  LABELS unit)
