add_library(prepared_state STATIC prepared_state.cc)
target_link_libraries(prepared_state PUBLIC cluster storage)

add_library(control_endpoint STATIC control_endpoint.cc node_proxy.cc)
target_link_libraries(control_endpoint PUBLIC cluster_client PRIVATE dashboard)
