# What all tools share: files, processes, and the formats of their input and output.
add_library(tools_base STATIC
  csv.cc
  errors.cc
  files.cc
  json.cc
  json_socket.cc
  output_file.cc
  process.cc
  readable.cc
  spawn.cc
  table.cc)
target_link_libraries(tools_base PUBLIC cluster storage Boost::json)

add_library(yaml_files STATIC
  file_text.cc
  problem.cc
  yaml_documents.cc
  yaml_node.cc)
target_link_libraries(yaml_files PUBLIC cluster PRIVATE yaml-cpp)
