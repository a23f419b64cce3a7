# The processes: a node of the cluster, and the shared volume.

add_library(asio STATIC base/asio.cc)
target_link_libraries(asio PUBLIC Boost::headers OpenSSL::SSL Threads::Threads project_options)

foreach(part power model incident journal guard hypervisor volume)
  add_subdirectory(${part})
endforeach()

# The simulation and the clients collect evidence, and do not need the account.
add_library(evidence STATIC incident/action_log.cc incident/evidence_json.cc)
target_link_libraries(evidence PUBLIC cluster Boost::json PRIVATE conversion)

# What the interface offers, as data: for the nodes and for the page that tells of it.
add_library(http_routes STATIC api/answer_faults.cc api/routes.cc api/target.cc)
target_link_libraries(http_routes PUBLIC model)

# The nodes serve the OpenAPI document, and the build writes it to a file for client generators.
add_library(openapi STATIC api/openapi.cc api/openapi_schemas.cc api/route_help.cc api/shape_table.cc api/shapes.cc)
target_link_libraries(openapi PUBLIC http_routes Boost::json)
add_executable(write-openapi api/openapi_main.cc)
target_link_libraries(write-openapi PRIVATE openapi)
set_target_properties(write-openapi PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
add_custom_command(OUTPUT ${PROJECT_BINARY_DIR}/installed/openapi.json
  COMMAND ${CMAKE_COMMAND} -E make_directory ${PROJECT_BINARY_DIR}/installed
  COMMAND write-openapi ${PROJECT_BINARY_DIR}/installed/openapi.json
  DEPENDS write-openapi VERBATIM)
add_custom_target(openapi_file DEPENDS ${PROJECT_BINARY_DIR}/installed/openapi.json)

add_library(node_lib STATIC
  api/api.cc
  api/api_cluster_log.cc
  api/api_computers.cc
  api/api_event_log.cc
  api/api_faults.cc
  api/api_incidents.cc
  api/api_jobs.cc
  api/api_objects.cc
  api/api_policies.cc
  api/api_properties.cc
  api/api_reads.cc
  api/api_records.cc
  api/api_reset.cc
  api/api_state.cc
  api/api_wmi.cc
  api/api_writes.cc
  api/arguments.cc
  api/cluster_log/cluster_log.cc
  api/cluster_log/log_writer.cc
  api/cluster_log/tables.cc
  api/cluster_log/trace.cc
  api/declared_request.cc
  api/exposition.cc
  api/fault_requests.cc
  api/governing_route.cc
  api/interception.cc
  api/request_origin.cc
  api/metrics.cc
  api/model_json.cc
  api/model_metrics.cc
  api/problem_list.cc
  api/render.cc
  api/request_coalescer.cc
  api/scripted_answers.cc
  api/vm_list.cc
  api/waiters.cc
  api/windows_metrics.cc
  api/wmi_json.cc
  http/checks.cc
  http/error_json.cc
  http/server.cc
  http/session.cc
  http/stream.cc
  loop/boottime_timer.cc
  loop/member_loop.cc
  loop/outbox.cc
  loop/pending_requests.cc
  loop/recorder.cc
  loop/step_log.cc
  loop/storage_writer.cc
  loop/unite.cc
  runtime/forced_start.cc
  runtime/guest_feed.cc
  runtime/live_queries.cc
  runtime/local_events.cc
  runtime/node_files.cc
  runtime/node_start.cc
  runtime/runtime.cc
  runtime/runtime_lifetime.cc
  runtime/service_control.cc
  runtime/service_orders.cc
  transport/admission.cc
  transport/heartbeat_socket.cc
  transport/incoming_link.cc
  transport/outgoing_link.cc
  transport/peer_links.cc)
target_link_libraries(node_lib
  PUBLIC cluster storage guard power incident action_journal record_journal http_routes openapi asio Boost::json Threads::Threads project_options
    hypervisor)

add_subdirectory(faults)
add_subdirectory(http)
add_subdirectory(incident/page)
add_subdirectory(page)

# Beast's templates under UBSan take minutes; their bugs are lifetimes, which ASan sees.
if(SANITIZE MATCHES "undefined")
  set_source_files_properties(http/server.cc http/session.cc
    PROPERTIES COMPILE_OPTIONS "-fno-sanitize=undefined")
endif()

add_executable(failsim-node main.cc volume/volume_main.cc)
target_link_libraries(failsim-node
  PRIVATE allocator conversion node_lib volume_lib CLI11::CLI11 RocksDB::rocksdb-shared)
