failsim_test(runtime_test
  SOURCES
    action_journal_test.cc
    boottime_timer_test.cc
    live_queries_test.cc
    node_files_test.cc
    node_start_test.cc
    outbox_test.cc
    past_time_test.cc
    recorder_test.cc
    release_queue_test.cc
    storage_writer_test.cc
    system_calls_test.cc
    unite_test.cc
  LIBS node_lib
  LABELS unit threads)
