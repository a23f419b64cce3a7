// The commands `disk`, `drive`, `adapter`, `switch` and `checkpoint`, which manage virtual
// hardware.
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

Verb hardware_family(const std::string& name, const std::string& help, const std::string& example) {
  return {name,
          help,
          {},
          "  failsim " + name + " list\n  failsim " + name + " " + example + "\n",
          nullptr};
}

}  // namespace

std::vector<Verb> hardware_verbs() {
  return {
      hardware_family("disk", "Manage virtual hard disks", "create data.vhdx --size 100GB"),
      class_list_verb("disk", "List the virtual hard disks"),
      task_verb("disk create", "Create a virtual hard disk", " was created.",
                "data.vhdx --size 100GB"),
      task_verb("disk resize", "Change the size of a virtual hard disk", " was resized.",
                "data.vhdx --size 200GB"),
      task_verb("disk set", "Move a virtual hard disk, or change its settings", " was changed.",
                "data.vhdx --to archive/data.vhdx"),
      task_verb("disk delete", "Delete a virtual hard disk that no VM has", " was deleted.",
                "data.vhdx"),

      hardware_family("drive", "Manage the hard disk drives and DVD drives of VMs",
                      "add web --path data.vhdx"),
      class_list_verb("drive", "List the drives of all VMs"),
      task_verb("drive add", "Add a drive to a VM, at the first free place that matches",
                " has a new drive.", "web --path data.vhdx"),
      task_verb("drive set", "Put another disk or ISO file into a drive", " was changed.",
                "web --location 1 --path setup.iso"),
      task_verb("drive remove", "Remove a drive from a VM, but keep its disk",
                " no longer has the drive.", "web --location 1"),

      hardware_family("adapter", "Manage the network adapters of VMs", "set web --switch Public"),
      class_list_verb("adapter", "List the network adapters of all VMs"),
      task_verb("adapter add", "Add a network adapter to a VM", " has a new network adapter.",
                "web --name Backup --switch Public"),
      task_verb("adapter set", "Change a network adapter", " was changed.",
                "web --switch Public --vlan 20"),
      task_verb("adapter remove", "Remove a network adapter from a VM",
                " no longer has the network adapter.", "web --slot 1"),

      hardware_family("switch", "Manage the virtual switches of nodes", "add Public"),
      class_list_verb("switch", "List the virtual switches of all nodes"),
      task_verb("switch add",
                "Add a virtual switch. A VM runs only on nodes that have its switches",
                " was added.", "Public"),
      task_verb("switch rename", "Rename a virtual switch on one node", " was renamed.",
                "Public --node node-1 --to Front"),
      task_verb("switch remove", "Remove a virtual switch", " was removed.",
                "Public --node node-3"),

      hardware_family("checkpoint", "Manage checkpoints, which save the settings of a VM",
                      "create web --name before"),
      class_list_verb("checkpoint", "List the checkpoints of all VMs"),
      task_verb("checkpoint create", "Create a checkpoint", " has a new checkpoint.",
                "web --name before"),
      task_verb("checkpoint restore", "Return a VM that is off to the settings of a checkpoint",
                " was restored.", "web --name before"),
      task_verb("checkpoint rename", "Rename a checkpoint", " has a renamed checkpoint.",
                "web --name before --to tested"),
      task_verb("checkpoint delete", "Delete a checkpoint", " no longer has the checkpoint.",
                "web --name before"),
  };
}

}  // namespace failsim::cli
