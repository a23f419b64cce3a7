failsim_test(volume_test
  SOURCES
    volume_client_test.cc
    volume_main_test.cc
  LIBS volume_main
  LABELS unit threads)
