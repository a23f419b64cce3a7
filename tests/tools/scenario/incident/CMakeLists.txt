failsim_test(account_test
  SOURCES account_test.cc trial_run.cc trial_test.cc
  LIBS incident scenario GTest::gmock
  LABELS unit)
