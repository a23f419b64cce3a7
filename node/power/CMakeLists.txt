# How a computer boots and shuts down. Real nodes, their supervisor and the simulation share it.
add_library(power STATIC computer_status.cc power.cc shutdown_work.cc votes.cc)
target_link_libraries(power PUBLIC cluster Boost::json)
