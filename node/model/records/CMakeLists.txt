# The record classes. Each header in classes/ is one class, and is found without a list.
file(GLOB headers CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} classes/*.h)
set(includes "")
set(classes "")
foreach(header ${headers})
  get_filename_component(name ${header} NAME_WE)
  string(APPEND includes "#include \"${header}\"\n")
  string(APPEND classes "      &${name}::kClass,\n")
endforeach()
configure_file(class_list.cc.in class_list.cc @ONLY)

add_library(records STATIC
  ${CMAKE_CURRENT_BINARY_DIR}/class_list.cc
  changes.cc
  description.cc
  field_value.cc
  property_entries.cc
  property_views.cc
  record_class.cc
  record_set.cc)
target_link_libraries(records PUBLIC cluster Boost::json)
