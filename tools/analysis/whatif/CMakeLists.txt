# What becomes of a cluster when something is lost.
add_library(whatif STATIC
  advice.cc
  alteration.cc
  as_json.cc
  as_page.cc
  as_text.cc
  assumptions.cc
  cases.cc
  outcomes.cc
  headroom.cc
  html.cc
  impairments.cc
  moves.cc
  group_risks.cc
  prediction.cc
  phrases.cc
  question.cc
  remedies.cc
  rolling/exposure_watch.cc
  rolling/group_watch.cc
  rolling/night.cc
  rolling/night_answer.cc
  rolling/night_as_json.cc
  rolling/night_as_page.cc
  rolling/night_as_text.cc
  rolling/night_phrases.cc
  text_lines.cc)
target_link_libraries(whatif PUBLIC cluster_file history PRIVATE incident_page project_options)

# Whether it is right: for the tests and the bench.
add_library(whatif_trial STATIC EXCLUDE_FROM_ALL trial/drawn_cluster.cc trial/played.cc trial/played_hour.cc
  trial/played_night.cc)
target_link_libraries(whatif_trial PUBLIC whatif sim PRIVATE project_options)
