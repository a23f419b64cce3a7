# Beast's WebSocket, by itself: it is slow to compile, and much slower under UBSan.
add_library(web_socket STATIC web_socket.cc)
target_compile_options(web_socket PRIVATE -fno-sanitize=undefined)
target_link_libraries(web_socket PRIVATE node_lib)

add_library(http_client STATIC client.cc)
target_compile_options(http_client PRIVATE -fno-sanitize=undefined)
target_link_libraries(http_client PUBLIC guard)
