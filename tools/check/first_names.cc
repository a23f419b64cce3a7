#include "tools/check/first_names.h"

#include <memory>
#include <utility>

#include "cluster/event/event_record.h"

namespace failsim::history {

const std::string& FirstNames::of(const std::string& name) const {
  const auto found = first_names_.find(name);
  return found == first_names_.end() ? name : found->second;
}

void FirstNames::note_arrival(const pb::EventRecord& event, const std::string& name,
                              const ClusterState& state) {
  std::string first;
  if (is_event(event.kind(), "renamed")) {
    const std::string& from = event_field(event, "from").text();
    first = of(from);
    first_names_.erase(from);
  } else if (is_event(event.kind(), "vm-created")) {
    const std::string& id = event_field(event, "vm_id").text();
    if (taken_.contains(name)) first = spare_guest_name(name, id);
    // An import creates a renamed VM with its first name, and no event has that name.
    for (const auto& [guest, vm] : state.renamed_vms()) {
      if (state.vm(vm)->vm_id() == id) first = guest;
    }
  } else if (is_event(event.kind(), "group-created") && taken_.contains(name)) {
    first = spare_guest_name(name, std::to_string(event.number()));
  }
  if (first.empty()) return;
  taken_.insert(first);
  first_names_[name] = std::move(first);
}

RowPtr<pb::EventRecord> FirstNames::of(RowPtr<pb::EventRecord> event, const ClusterState& state) {
  if (event->number() <= last_event_) {
    const auto found = translated_.find(event->number());
    return found == translated_.end() ? event : found->second;
  }
  last_event_ = event->number();
  if (first_names_.empty() && !state.has_renamed_vms() && !is_event(event->kind(), "renamed"))
    return event;
  const std::string& object = event->object();
  const std::size_t name_at = object.find('/') + 1;
  const bool is_about_group = object.starts_with("vm/") || object.starts_with("group/");
  const std::string name = object.substr(name_at);
  if (is_about_group) note_arrival(*event, name, state);

  auto copy = std::make_shared<pb::EventRecord>(*event);
  if (is_about_group) copy->set_object(object.substr(0, name_at) + of(name));
  for (pb::EventRecord::Field& field : *copy->mutable_fields()) {
    const bool names_group =
        field.name() == "vm" || field.name() == "group" || (field.name() == "by" && is_about_group);
    if (names_group) field.set_text(std::string(of(field.text())));
  }
  if (is_event(event->kind(), "vm-deleted") || is_event(event->kind(), "group-deleted")) {
    taken_.erase(of(name));
    first_names_.erase(name);
  }
  return translated_[last_event_] = std::move(copy);
}

RowPtr<pb::Vm> FirstNames::of(RowPtr<pb::Vm> vm) {
  if (vm->guest_name().empty()) return vm;
  auto copy = std::make_shared<pb::Vm>(*vm);
  copy->set_name(vm->guest_name());
  return copy;
}

RowPtr<pb::Task> FirstNames::of(RowPtr<pb::Task> task, const ClusterState& state) {
  if (task == nullptr || !task->has_job() || !state.has_renamed_vms()) return task;
  auto copy = std::make_shared<pb::Task>(*task);
  copy->mutable_job()->set_vm(guest_name_of(state, task->job().vm()));
  return copy;
}

}  // namespace failsim::history
