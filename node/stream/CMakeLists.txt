# Beast's WebSocket, by itself: it is slow to compile, and minutes slower when optimised under UBSan.
add_library(web_socket STATIC web_socket.cc)
target_compile_options(web_socket PRIVATE
  -g0 -fno-sanitize=undefined $<IF:$<CONFIG:RelWithDebInfo>,-O1,-O0>)
target_link_libraries(web_socket PRIVATE Boost::headers OpenSSL::SSL project_options)
