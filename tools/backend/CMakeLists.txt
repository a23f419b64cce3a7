add_library(prepared_state STATIC prepared_state.cc)
target_link_libraries(prepared_state PUBLIC cluster storage)
