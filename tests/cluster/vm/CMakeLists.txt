failsim_test(vm_test
  SOURCES
    lifecycle_test.cc
    saved_state_test.cc
    task_result_test.cc
    vm_state_test.cc
  LIBS cluster
  LABELS unit)

failsim_test(guest_model_test SOURCES guest_model_test.cc LIBS cluster LABELS unit)
