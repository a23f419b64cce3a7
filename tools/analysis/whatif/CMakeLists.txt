# What becomes of a cluster when something is lost.
add_library(whatif STATIC
  advice.cc
  alteration.cc
  as_json.cc
  as_page.cc
  as_text.cc
  cases.cc
  outcomes.cc
  headroom.cc
  prediction.cc
  phrases.cc
  question.cc
  remedies.cc)
target_link_libraries(whatif PUBLIC cluster_file history PRIVATE project_options)

# Whether it is right: for the tests and the bench.
add_library(whatif_trial STATIC EXCLUDE_FROM_ALL trial/drawn_cluster.cc trial/played.cc)
target_link_libraries(whatif_trial PUBLIC whatif sim PRIVATE project_options)
