add_library(record_journal STATIC record_journal.cc)
target_link_libraries(record_journal PUBLIC records storage Threads::Threads)

add_library(action_journal STATIC action_journal.cc program_files.cc)
target_link_libraries(action_journal PUBLIC evidence storage)
