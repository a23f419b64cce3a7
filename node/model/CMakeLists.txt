add_subdirectory(records)

add_library(program_status STATIC program_status.cc)
target_link_libraries(program_status PUBLIC cluster)

# The object model is a library of its own, because only the interfaces use it.
add_library(model STATIC
  classes.cc
  condition.cc
  method.cc
  model.cc
  passive.cc
  put.cc
  value.cc
  wmi.cc
  wql.cc
  cluster/cluster.cc
  cluster/cluster_storage.cc
  cluster/configuration.cc
  cluster/fault_domain.cc
  cluster/group.cc
  cluster/network.cc
  cluster/node.cc
  cluster/needs.cc
  cluster/outage.cc
  cluster/problem.cc
  cluster/resource.cc
  cluster/storage_job.cc
  cluster/storage_spaces.cc
  cluster/task.cc
  cluster/volume.cc
  computer/computer_view.cc
  computer/feature.cc
  computer/host.cc
  computer/host_disks.cc
  computer/host_hardware.cc
  computer/host_network.cc
  computer/host_storage.cc
  computer/namespaces.cc
  computer/performance.cc
  computer/record_objects.cc
  computer/service.cc
  hyperv/allocations.cc
  hyperv/checkpoint_disks.cc
  hyperv/devices.cc
  hyperv/disk.cc
  hyperv/guest.cc
  hyperv/hardware.cc
  hyperv/job.cc
  hyperv/management_service.cc
  hyperv/migration.cc
  hyperv/migration_service.cc
  hyperv/platform.cc
  hyperv/program.cc
  hyperv/replication.cc
  hyperv/switch.cc
  hyperv/vm.cc
  hyperv/vm_host.cc
  hyperv/vm_status.cc)
target_link_libraries(model PUBLIC cluster records program_status PRIVATE OpenSSL::Crypto)
