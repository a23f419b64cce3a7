// Reads the VMs, groups and resources of a cluster file into the steps that create them.
#pragma once

#include <map>
#include <span>
#include <string>

#include "cluster/state/core_groups.h"
#include "tools/backend/cluster_file/hardware_reader.h"
#include "tools/backend/cluster_file/step_builder.h"
#include "tools/backend/cluster_file/vm_memory.h"

namespace failsim::whatif {

class GroupReader {
 public:
  GroupReader(StepBuilder& builder, HardwareReader& hardware, const Names& names,
              scenario::Problems& problems)
      : builder_(builder), hardware_(hardware), names_(names), problems_(problems) {}

  // The witness adds a resource to the cluster group, so this precedes read_core_group().
  void set_witness(pb::Witness kind);
  // The settings can add resources, too.
  void set_services(std::span<const ServiceResource> services) { services_ = services; }
  void read_group(const Entry& entry, bool has_vm);
  void read_core_group(const Entry& entry);

  const std::map<std::string, VmMemory>& vm_memory() const { return vm_memory_; }

 private:
  void read_vm(const Entry& entry, Entries& fields, NodeId owner);
  void read_vm_state(const Entry& entry, Entries& fields, std::string_view state,
                     std::uint64_t startup_bytes);
  void read_resource(const Entry& entry, const std::string& group);
  bool read_dependencies(const Entry& entry, Entries& fields);

  StepBuilder& builder_;
  HardwareReader& hardware_;
  const Names& names_;
  scenario::Problems& problems_;
  std::string witness_resource_;
  std::span<const ServiceResource> services_;
  std::map<std::string, VmMemory> vm_memory_;
};

}  // namespace failsim::whatif
