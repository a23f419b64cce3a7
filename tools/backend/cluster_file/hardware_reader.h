// Reads the disks, images, adapters and processor compatibility of the VMs in a cluster file.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "tools/backend/cluster_file/step_builder.h"

namespace failsim::whatif {

// Returns the folder below C:\ClusterStorage that contains the path, or an empty string.
std::string volume_in_path(const std::string& path);

class HardwareReader {
 public:
  HardwareReader(StepBuilder& builder, scenario::Problems& problems)
      : builder_(builder), problems_(problems) {}

  // Declare the file's volumes and disks before reading its VMs. The first volume comes first.
  void declare_volume(const std::string& name);
  void declare_disk(const std::string& path);
  // Takes the keys of hardware from `fields`. `volume` is that of the VM, or empty for the first.
  void read(const Entry& vm, Entries& fields, const std::string& volume, const std::string& guest);

 private:
  void read_drives(const Entry& entry, bool are_images, const pb::Vm& vm, pb::VmSettings& settings);
  Result<std::string> checked_path(const std::string& typed) const;
  void read_adapters(Entries& fields, const std::string& vm);
  pb::AdapterOptions& add_adapter(const std::string& vm, bool is_first,
                                  scenario::Position position);

  StepBuilder& builder_;
  scenario::Problems& problems_;
  std::string first_volume_;
  std::set<std::string> volumes_;  // folded
  std::set<std::string> disks_;    // folded
};

}  // namespace failsim::whatif
