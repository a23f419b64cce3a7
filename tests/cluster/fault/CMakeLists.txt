failsim_test(fault_test
  SOURCES
    answer_test.cc
    kind_test.cc
    order_fuzz_test.cc
    order_test.cc
    selector_test.cc
    term_test.cc
    ${PROJECT_SOURCE_DIR}/tests/fuzz/order_fuzz.cc
  LIBS cluster
  LABELS unit)
