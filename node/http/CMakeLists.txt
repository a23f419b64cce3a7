# Beast's WebSocket, by itself: it is slow to compile, and much slower under UBSan.
add_library(web_socket STATIC web_socket.cc)
target_compile_options(web_socket PRIVATE -fno-sanitize=undefined)
target_link_libraries(web_socket PRIVATE node_lib)
