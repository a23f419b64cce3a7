failsim_test(remote_test
  SOURCES
    access_test.cc
    command_line_test.cc
    powershell_mounts_test.cc
    psrp_test.cc
    remote_fuzz_test.cc
    script_test.cc
    text_test.cc
    xml_test.cc
    xpress_test.cc
    ${PROJECT_SOURCE_DIR}/tests/fuzz/remote_fuzz.cc
    ${PROJECT_SOURCE_DIR}/tools/windows/gateway/shell/path_translation.cc
  LIBS remote
  LABELS unit)
