failsim_test(explore_unit_test
  SOURCES archive_test.cc assertion_test.cc campaign_test.cc draw_test.cc minimise_test.cc report_test.cc shrink_test.cc
  LIBS explore
  LABELS unit)

failsim_test(explore_test
  SOURCES chaos_test.cc event_sentences_test.cc explore_test.cc
  LIBS explore
  LABELS sim)

add_subdirectory(campaign)
