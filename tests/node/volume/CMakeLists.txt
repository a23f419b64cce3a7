failsim_test(volume_test
  SOURCES
    volume_client_test.cc
    volume_main_test.cc
    ${PROJECT_SOURCE_DIR}/node/volume/volume_main.cc
  LIBS volume_lib CLI11::CLI11
  LABELS unit threads)
