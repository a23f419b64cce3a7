// The steps that all requests for a VM's hardware share.
//
// A handler edits a copy of the hardware and commits it at the end, so a refused request changes
// nothing. Each request changes only the part that it names, in the order of the Raft log, so two
// clients cannot overwrite each other's changes.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "cluster/apply/change.h"

namespace failsim {

struct HardwareEdit {
  pb::VmSettings& settings() { return *hardware.mutable_settings(); }
  // Returns an error unless the VM is off. `what` names the change, such as "its memory".
  std::optional<Error> unless_off(const ClusterState& state, const std::string& what) const;

  pb::Vm vm;
  pb::Hardware hardware;
  std::string first_switch;                         // the property VirtualSwitch
  std::uint32_t maximum_memory_mb;                  // the property MaximumMemory
  std::optional<bool> is_clustered = std::nullopt;  // if the request sets it
};

// Returns the current hardware of `vm`, which need not be in the state yet.
HardwareEdit begin_edit(const ClusterState& state, const pb::Vm& vm);
// Writes the hardware and the properties, but not the VM's row.
void put_hardware(Change& change, HardwareEdit edit);

// Applies a whole request. If `edit` returns an error, the request is refused. `kind` names the
// task and the event.
void edit_hardware(Change& change, const std::string& vm, std::string_view kind,
                   const std::function<std::optional<Error>(HardwareEdit&)>& edit);
// The same for a request that names its VM, and for the function that makes its edit.
template <typename Request>
void edit_hardware(Change& change, const Request& request, std::string_view kind,
                   std::optional<Error> (*edit)(const Change&, HardwareEdit&, const Request&)) {
  edit_hardware(change, request.vm(), kind,
                [&](HardwareEdit& edited) { return edit(change, edited, request); });
}

}  // namespace failsim
