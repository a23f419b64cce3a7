# A cluster as a file: its readers, its writer and its import.
add_library(cluster_file STATIC
  cluster_file.cc
  cluster_input.cc
  contradictions.cc
  csv_choice.cc
  csv_inventory.cc
  csv_records.cc
  csv_samples.cc
  csv_table.cc
  csv_values.cc
  dry_run.cc
  file_entries.cc
  file_reader.cc
  file_writer.cc
  group_reader.cc
  hardware_reader.cc
  hardware_yaml.cc
  import.cc
  keys.cc
  names.cc
  record_section.cc
  step_builder.cc
  switch_reader.cc
  vm_memory.cc
  yaml_text.cc)
target_link_libraries(cluster_file PUBLIC launcher model yaml_files PRIVATE conversion yaml-cpp project_options)
