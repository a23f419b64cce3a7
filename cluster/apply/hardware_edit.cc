#include "cluster/apply/hardware_edit.h"

#include <utility>

#include "cluster/apply/references.h"
#include "cluster/apply/unclustered.h"
#include "cluster/base/units.h"
#include "cluster/state/object_name.h"
#include "cluster/state/vm_hardware.h"

namespace failsim {

std::optional<Error> HardwareEdit::unless_off(const ClusterState& state,
                                              const std::string& what) const {
  if (auto error = vm_busy(vm)) return error;
  if (state_of(vm) == VmState::kTurnedOff && state.open_migration(vm) == nullptr) {
    return std::nullopt;
  }
  return Error{Code::kInvalidState,
               "VM '" + vm.name() + "' is " + std::string(name(state_of(vm))) + ", and " + what +
                   " can change only while it is off.",
               "Shut it down first: 'failsim vm shutdown " + quoted_name(vm.name()) + "'."};
}

HardwareEdit begin_edit(const ClusterState& state, const pb::Vm& vm) {
  const auto property = [&](std::string_view name) {
    return state.property(ObjectKind::kVm, vm.name(), name);
  };
  HardwareEdit edit{vm, hardware_row(state, vm.name()), property("VirtualSwitch").text(),
                    static_cast<std::uint32_t>(property("MaximumMemory").number())};
  edit.hardware.set_vm(vm.name());
  return edit;
}

void put_hardware(Change& change, HardwareEdit edit) {
  ClusterState& state = change.state();
  const std::string& vm = edit.vm.name();
  const auto update = [&](std::string_view property, const Value& value) {
    if (state.property(ObjectKind::kVm, vm, property) == value) return;
    write_property(change, ObjectKind::kVm, vm, property, value);
  };
  update("VirtualSwitch", Value::sz(edit.first_switch));
  update("MaximumMemory", Value::dword(edit.maximum_memory_mb));
  state.put(std::move(edit.hardware));
}

void edit_hardware(Change& change, const std::string& vm, std::string_view kind,
                   const std::function<std::optional<Error>(HardwareEdit&)>& edit) {
  ClusterState& state = change.state();
  const pb::Vm* found = state.vm(vm);
  if (found == nullptr) return change.refuse(no_such_vm(vm));
  HardwareEdit edited = begin_edit(state, *found);
  if (const auto error = edit(edited)) return change.refuse(*error);

  const std::uint64_t memory = edited.vm.config().memory_bytes();
  if (memory != found->config().memory_bytes()) {
    write_property(change, ObjectKind::kVm, vm, "StartMemory",
                   Value::dword(static_cast<std::uint32_t>(memory / kMebibyte)));
  }
  if (edited.is_clustered) set_clustered(change, edited.vm, *edited.is_clustered);
  const TaskId awaited = edited.is_clustered ? edited.vm.lease_change().task() : 0;
  // A request that waits to cluster the VM gets this event when it ends.
  if (awaited == 0 || !*edited.is_clustered)
    change.vm_event("hardware", *found).text("change", kind);
  change.put(edited.vm);
  put_hardware(change, std::move(edited));
  change.note_slots();
  if (awaited == 0) return change.accept_as_done(kind, "vm/" + vm);
  change.accept(awaited);
}

}  // namespace failsim
