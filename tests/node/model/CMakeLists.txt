failsim_test(model_test SOURCES wmi_test.cc wql_test.cc LIBS model LABELS unit)
