# A cluster as a file, and what becomes of it when something is lost.
add_library(whatif STATIC
  alteration.cc
  as_json.cc
  as_page.cc
  as_text.cc
  cluster_file.cc
  fates.cc
  file_entries.cc
  file_reader.cc
  file_text.cc
  file_writer.cc
  import.cc
  keys.cc
  names.cc
  outlook.cc
  phrases.cc
  rehearsal.cc)
target_link_libraries(whatif PUBLIC scenario launcher PRIVATE yaml-cpp project_options)

# Whether it is right: for the tests and the bench.
add_library(whatif_trial STATIC EXCLUDE_FROM_ALL trial/drawn_cluster.cc trial/played.cc)
target_link_libraries(whatif_trial PUBLIC whatif PRIVATE project_options)
