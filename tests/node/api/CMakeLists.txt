failsim_test(api_test
  SOURCES
    api_test.cc
    arguments_test.cc
    cluster_log_test.cc
    request_coalescer_test.cc
    dashboard_test.cc
    declared_request_test.cc
    encrypted_test.cc
    fault_requests_test.cc
    http_checks_test.cc
    http_server_test.cc
    job_properties_test.cc
    migration_requests_test.cc
    openapi_test.cc
    render_test.cc
    route_effects_test.cc
    vm_list_test.cc
    waiters_test.cc
    wmi_routes_test.cc
  LIBS node_lib cluster_client OpenSSL::SSL
  LABELS unit threads)
