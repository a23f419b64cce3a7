# The object model is a library of its own, because only the interfaces use it.
add_library(model STATIC
  classes.cc
  condition.cc
  method.cc
  model.cc
  put.cc
  value.cc
  wmi.cc
  wql.cc
  classes/cluster.cc
  classes/configuration.cc
  classes/devices.cc
  classes/disk.cc
  classes/fault_domain.cc
  classes/feature.cc
  classes/group.cc
  classes/guest.cc
  classes/hardware.cc
  classes/host.cc
  classes/host_network.cc
  classes/host_storage.cc
  classes/job.cc
  classes/migration.cc
  classes/migration_service.cc
  classes/network.cc
  classes/node.cc
  classes/passive.cc
  classes/resource.cc
  classes/switch.cc
  classes/task.cc
  classes/vm.cc
  classes/vm_host.cc
  classes/volume.cc)
target_link_libraries(model PUBLIC cluster PRIVATE OpenSSL::Crypto)
